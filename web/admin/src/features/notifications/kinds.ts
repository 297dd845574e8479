/** Every kind of notice, with all that differs between kinds. They are offered in the order in which they stand here. */
import type { NoticeKind, NoticeType } from "./types.ts";

interface Kind {
  title: string;
  /** Goes on after "Text" or "Mail" in a chat. */
  inChat: string;
  /** Goes to the customer, not to somebody of the company. */
  forCustomer?: true;
  /** In a chat it is not folded into the notices before it. Neither is any that goes to the customer. */
  standsAlone?: true;
}

/** A kind that the company and each recipient can switch off. */
interface Choice extends Kind {
  /** In a list of several. */
  short: string;
  meaning: string;
  /** What is set under its switch. */
  setting?: "visitor_may_mark_urgent" | "customer_reply_after_s" | "unassigned_after_s";
}

export const KINDS: { readonly [Name in NoticeKind]: Name extends NoticeType ? Choice : Kind } = {
  new_chat: {
    title: "New chat",
    inChat: " about the new chat",
    short: "New",
    meaning:
      "A customer begins a chat. One text for each chat, however much they write; when many begin at once, one for all of them.",
  },
  urgent_chat: {
    title: "Urgent chat",
    inChat: " about the urgent chat",
    short: "Urgent",
    meaning:
      "A message has one of your urgent words, or the customer marked it. At night too, and again after 3, 10 and 30 minutes until somebody answers.",
    setting: "visitor_may_mark_urgent",
  },
  offline_hours: {
    title: "Chat while closed",
    inChat: " about a chat out of hours",
    short: "While closed",
    meaning: "A customer writes outside your opening hours.",
  },
  customer_reply: {
    title: "Customer writes again",
    inChat: ": the customer wrote again",
    short: "Replies",
    meaning:
      "A customer goes on after your answer, and nobody has read it. Whoever answered last from their phone is told at once.",
    setting: "customer_reply_after_s",
  },
  unassigned_chat: {
    title: "Nobody answered",
    inChat: ": nobody had taken the chat",
    short: "Unanswered",
    meaning:
      "A customer still waits for an answer. Repeated at growing distances while you are open, until somebody takes the chat.",
    setting: "unassigned_after_s",
  },
  test_notification: { title: "Test", inChat: "" },
  new_link: { title: "New link", inChat: " with a new link" },
  chat_taken: {
    title: "Urgent chat taken or closed",
    inChat: ": somebody has the urgent chat, or has closed it",
  },
  follow_up: { title: "Remind me", inChat: ": they wanted to be reminded", standsAlone: true },
  handed_over: { title: "Handed over", inChat: ": the chat was handed to them", standsAlone: true },
  answer_receipt: { title: "Answer by SMS", inChat: ": what became of an answer by SMS" },
  on_duty: { title: "On duty", inChat: ": their turn begins" },
  daily_limit: { title: "Daily limit", inChat: ": the daily limit runs out" },
  recipient_unreachable: {
    title: "A phone stopped getting texts",
    inChat: ": somebody gets no texts any more",
  },
  hook_off: { title: "Connection switched off", inChat: "" },
  customer_answer: { title: "Answer to a customer", inChat: " to the customer", forCustomer: true },
  customer_receipt: { title: "“We have it”", inChat: " to the customer: “We have it”", forCustomer: true },
  customer_unreached: { title: "Customer not reached", inChat: ": the answer did not reach the customer" },
};

export const KIND_NAMES = Object.keys(KINDS) as readonly NoticeKind[];

export const TYPES: readonly NoticeType[] = KIND_NAMES.filter(
  (name): name is NoticeType => "meaning" in KINDS[name],
);

/** For a name that the server gave: a newer one may know more kinds. */
export function kindNamed(name: NoticeKind | undefined): Kind | undefined {
  return name && KINDS[name];
}
