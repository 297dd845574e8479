/** Labels and behavior for each notification kind, in display order. */
import type { NoticeKind, NoticeType } from "./types.ts";

interface Kind {
  title: string;
  /** Appended to "Text" or "Email" in the chat timeline. */
  inChat: string;
  /** Sent to the customer rather than to staff. */
  forCustomer?: true;
  /** Not merged with earlier notifications in the timeline. Implied by `forCustomer`. */
  standsAlone?: true;
}

/** A kind that the business and each recipient can turn off. */
interface Choice extends Kind {
  /** Short label for lists. */
  short: string;
  meaning: string;
  /** The setting shown below this kind's switch. */
  setting?: "visitor_may_mark_urgent" | "customer_reply_after_s" | "unassigned_after_s";
}

export const KINDS: { readonly [Name in NoticeKind]: Name extends NoticeType ? Choice : Kind } = {
  new_chat: {
    title: "New chat",
    inChat: " about the new chat",
    short: "New",
    meaning:
      "A customer starts a chat. You get one text per chat, or a single summary if many start at the same time.",
  },
  urgent_chat: {
    title: "Urgent chat",
    inChat: " about the urgent chat",
    short: "Urgent",
    meaning:
      "A message includes an urgent keyword or the customer marks it urgent. Sent day or night, and repeated after 3, 10, and 30 minutes until someone replies.",
    setting: "visitor_may_mark_urgent",
  },
  offline_hours: {
    title: "After-hours chat",
    inChat: " about an after-hours chat",
    short: "After hours",
    meaning: "A customer sends a message outside your business hours.",
  },
  customer_reply: {
    title: "Customer reply",
    inChat: " about the customer's reply",
    short: "Replies",
    meaning:
      "A customer replies and no one has read it yet. The last person to reply from their phone is notified immediately.",
    setting: "customer_reply_after_s",
  },
  unassigned_chat: {
    title: "Unanswered chat",
    inChat: " about the unanswered chat",
    short: "Unanswered",
    meaning:
      "A customer is still waiting for a reply. Repeats at increasing intervals during business hours until someone claims the chat.",
    setting: "unassigned_after_s",
  },
  test_notification: { title: "Test", inChat: "" },
  new_link: { title: "New link", inChat: " with a new link" },
  chat_taken: {
    title: "Urgent chat claimed or closed",
    inChat: ": urgent chat claimed or closed",
  },
  follow_up: { title: "Reminder", inChat: " with a follow-up reminder", standsAlone: true },
  handed_over: { title: "Chat assigned", inChat: " about the chat assignment", standsAlone: true },
  answer_receipt: { title: "Text reply status", inChat: " with the status of a reply" },
  on_duty: { title: "On call", inChat: " about an on-call shift" },
  daily_limit: { title: "Daily limit", inChat: " about the daily limit" },
  recipient_unreachable: {
    title: "Recipient unreachable",
    inChat: " about an unreachable recipient",
  },
  hook_off: { title: "Webhook turned off", inChat: "" },
  customer_answer: { title: "Offline reply", inChat: " to the customer", forCustomer: true },
  customer_receipt: {
    title: "Text acknowledgment",
    inChat: " to the customer acknowledging their message",
    forCustomer: true,
  },
  customer_unreached: { title: "Reply not delivered", inChat: " about an undelivered reply" },
};

export const KIND_NAMES = Object.keys(KINDS) as readonly NoticeKind[];

export const TYPES: readonly NoticeType[] = KIND_NAMES.filter(
  (name): name is NoticeType => "meaning" in KINDS[name],
);

/** Returns undefined for kinds added by a newer server. */
export function kindNamed(name: NoticeKind | undefined): Kind | undefined {
  return name && KINDS[name];
}
