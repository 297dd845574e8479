/** Labels and behavior for each notification kind, in display order. */
import type { NotificationKind, NotificationType } from "./types.ts";

interface KindInfo {
  title: string;
  /** Appended to "Text" or "Email" in the chat timeline. */
  timelineSuffix: string;
  /** Sent to the customer rather than to staff. */
  forCustomer?: true;
  /** Not merged with earlier notifications in the timeline. Implied by `forCustomer`. */
  standalone?: true;
}

/** A kind that the business and each recipient can turn off. */
interface OptionalKindInfo extends KindInfo {
  /** Short label for lists. */
  short: string;
  meaning: string;
  /** The setting shown below this kind's switch. */
  setting?: "visitor_may_mark_urgent" | "customer_reply_after_s" | "unassigned_after_s";
}

export const NOTICE_KINDS: {
  readonly [Name in NotificationKind]: Name extends NotificationType ? OptionalKindInfo : KindInfo;
} = {
  new_chat: {
    title: "New chat",
    timelineSuffix: " about the new chat",
    short: "New",
    meaning:
      "A customer starts a chat. You get one text per chat, or a single summary if many start at the same time.",
  },
  urgent_chat: {
    title: "Urgent chat",
    timelineSuffix: " about the urgent chat",
    short: "Urgent",
    meaning:
      "A message includes an urgent keyword or the customer marks it urgent. Sent day or night, and repeated after 3, 10, and 30 minutes, then hourly, until someone replies or claims it.",
    setting: "visitor_may_mark_urgent",
  },
  offline_hours: {
    title: "After-hours chat",
    timelineSuffix: " about an after-hours chat",
    short: "After hours",
    meaning:
      "A customer starts a chat outside your business hours. If this is off and New chat is on, you get one text at opening about the chats that are still waiting.",
  },
  customer_reply: {
    title: "Customer reply",
    timelineSuffix: " about the customer's reply",
    short: "Replies",
    meaning:
      "A customer replies and no one has read it yet. Goes to whoever last replied, claimed the chat, or was assigned to it.",
    setting: "customer_reply_after_s",
  },
  unassigned_chat: {
    title: "Unanswered chat",
    timelineSuffix: " about the unanswered chat",
    short: "Unanswered",
    meaning:
      "A customer is still waiting for a reply. You get up to two reminders during business hours, and a list of your waiting chats at opening and closing.",
    setting: "unassigned_after_s",
  },
  test_notification: { title: "Test", timelineSuffix: "" },
  new_link: { title: "New link", timelineSuffix: " with a new link" },
  chat_taken: {
    title: "Urgent chat claimed or closed",
    timelineSuffix: ": urgent chat claimed or closed",
  },
  follow_up: { title: "Reminder", timelineSuffix: " with a follow-up reminder", standalone: true },
  handed_over: { title: "Chat assigned", timelineSuffix: " about the chat assignment", standalone: true },
  job_changed: { title: "New job details", timelineSuffix: " with the new job details", standalone: true },
  job_moved: { title: "Job moved", timelineSuffix: " that the job has moved", standalone: true },
  answer_receipt: { title: "Text reply status", timelineSuffix: " with the status of a reply" },
  on_duty: { title: "On call", timelineSuffix: " about an on-call shift" },
  daily_limit: { title: "Daily limit", timelineSuffix: " about the daily limit" },
  recipient_unreachable: {
    title: "Recipient unreachable",
    timelineSuffix: " about an unreachable recipient",
  },
  system_problem: { title: "Deskbell needs attention", timelineSuffix: "" },
  system_recovered: { title: "Deskbell problem fixed", timelineSuffix: "" },
  hook_off: { title: "Webhook turned off", timelineSuffix: "" },
  customer_answer: { title: "Offline reply", timelineSuffix: " to the customer", forCustomer: true },
  customer_receipt: {
    title: "Text acknowledgment",
    timelineSuffix: " to the customer acknowledging their message",
    forCustomer: true,
  },
  customer_unreached: { title: "Reply not delivered", timelineSuffix: " about an undelivered reply" },
};

export const KIND_NAMES = Object.keys(NOTICE_KINDS) as readonly NotificationKind[];

export const NOTICE_TYPES: readonly NotificationType[] = KIND_NAMES.filter(
  (name): name is NotificationType => "meaning" in NOTICE_KINDS[name],
);

/** Returns undefined for kinds added by a newer server. */
export function getKindInfo(name: NotificationKind | undefined): KindInfo | undefined {
  return name && NOTICE_KINDS[name];
}
