export type AutoReplyKind = "closed" | "urgent" | "late" | "safety";

export const TITLES: Readonly<Record<AutoReplyKind, string>> = {
  closed: "After hours",
  urgent: "Urgent chat",
  late: "No reply yet",
  safety: "Safety advice",
};
