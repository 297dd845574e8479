export type Kind = "closed" | "urgent" | "late" | "safety";

export const TITLES: Readonly<Record<Kind, string>> = {
  closed: "After hours",
  urgent: "Urgent chat",
  late: "No reply yet",
  safety: "Safety advice",
};
