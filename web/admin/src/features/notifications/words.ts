/** Types, steps and reasons in words for people. */
import type { Tone } from "../../ui/badge.tsx";
import type { Attempt, DisabledReason, Money, NoticeKind, NoticeType, RecipientRole, Step } from "./types.ts";

interface TypeWords {
  title: string;
  /** In a list of several. */
  short: string;
  meaning: string;
}

export const TYPES: readonly NoticeType[] = [
  "new_chat",
  "urgent_chat",
  "offline_hours",
  "customer_reply",
  "unassigned_chat",
];

export const TYPE_WORDS: Record<NoticeType, TypeWords> = {
  new_chat: {
    title: "New chat",
    short: "New",
    meaning:
      "A customer begins a chat. One text for each chat, however much they write; when many begin at once, one for all of them.",
  },
  urgent_chat: {
    title: "Urgent chat",
    short: "Urgent",
    meaning:
      "A message has one of your urgent words, or the customer marked it. At night too, and again after 3, 10 and 30 minutes until somebody answers.",
  },
  offline_hours: {
    title: "Chat while closed",
    short: "While closed",
    meaning: "A customer writes outside your opening hours.",
  },
  customer_reply: {
    title: "Customer writes again",
    short: "Replies",
    meaning:
      "A customer goes on after your answer, and nobody has read it. Whoever answered last from their phone is told at once.",
  },
  unassigned_chat: {
    title: "Nobody answered",
    short: "Unanswered",
    meaning:
      "A customer still waits for an answer. Repeated at growing distances while you are open, until somebody takes the chat.",
  },
};

/** Texts that recipients do not choose. */
const OTHER_KINDS = {
  test_notification: "Test",
  new_link: "New link",
  chat_taken: "Who has it",
  handed_over: "Handed over",
  answer_receipt: "Answer by SMS",
  daily_limit: "Daily limit",
  recipient_unreachable: "Who gets no texts",
  customer_answer: "Answer to a customer",
  customer_receipt: "“We have it”",
  customer_unreached: "Customer not reached",
} as const;

export const KINDS: readonly NoticeKind[] = [
  ...TYPES,
  "test_notification",
  "new_link",
  "chat_taken",
  "handed_over",
  "answer_receipt",
  "daily_limit",
  "recipient_unreachable",
  "customer_answer",
  "customer_receipt",
  "customer_unreached",
];

export function kindTitle(kind: NoticeKind): string {
  return kind in OTHER_KINDS
    ? OTHER_KINDS[kind as keyof typeof OTHER_KINDS]
    : TYPE_WORDS[kind as NoticeType].title;
}

export const ROLE_WORDS: Record<RecipientRole, string> = { owner: "Owner", manager: "Manager" };

export const STEPS: readonly Step[] = [
  "delivered",
  "failed",
  "sent",
  "sending",
  "queued",
  "unknown",
  "not_sent",
  "simulated",
];

export const STEP_WORDS: Record<Step, { title: string; tone: Tone }> = {
  queued: { title: "Queued", tone: "plain" },
  sending: { title: "Sending", tone: "accent" },
  sent: { title: "Sent", tone: "accent" },
  delivered: { title: "Delivered", tone: "good" },
  failed: { title: "Failed", tone: "bad" },
  unknown: { title: "Not known", tone: "notice" },
  not_sent: { title: "Not sent", tone: "plain" },
  simulated: { title: "Dry run", tone: "notice" },
};

/** How a request to the provider ended, as long as the provider itself has said nothing of the text. */
export const ATTEMPT_WORDS: Record<NonNullable<Attempt["outcome"]>, string> = {
  accepted: "accepted",
  not_sent: "no connection to the provider",
  rate_limited: "too many at once",
  rejected: "refused",
  ambiguous: "no clear answer",
  interrupted: "broken off",
  simulated: "dry run",
};

/** Why somebody is not texted any more, and what would change that. */
export const DISABLED_WORDS: Record<DisabledReason, { title: string; remedy: string; done: string }> = {
  opted_out: {
    title: "Answered STOP",
    remedy: "The carrier blocks every text to this number until START is texted back from it.",
    done: "START was texted",
  },
  bad_number: {
    title: "The number cannot be texted",
    remedy:
      "The carrier refused it: a landline, or a number that is gone. Correct it, then switch it on again.",
    done: "Switch on again",
  },
};

/** `null` stands for every type. */
export function wishes(types: readonly NoticeType[] | null | undefined): string {
  if (!types || types.length === TYPES.length) return "Every kind";
  if (types.length === 0) return "Nothing but tests";
  return TYPES.filter((type) => types.includes(type))
    .map((type) => TYPE_WORDS[type].short)
    .join(", ");
}

/** "$0.0083", "€12.40". */
export function price({ amount, currency }: Money): string {
  const number = Number(amount);
  try {
    const digits = (amount.split(".")[1] ?? "").replace(/0+$/, "").length;
    return new Intl.NumberFormat("en", {
      style: "currency",
      currency,
      minimumFractionDigits: 2,
      maximumFractionDigits: Math.min(Math.max(2, digits), number < 1 ? 6 : 2),
    }).format(number);
  } catch {
    return `${amount} ${currency}`;
  }
}

/** A sum: in cents, unless it is less than one. */
export function sum(money: Money): string {
  const number = Number(money.amount);
  return price(number >= 0.01 ? { ...money, amount: number.toFixed(2) } : money);
}

/** A price so many times, without the errors of floating point. */
export function times({ amount, currency }: Money, count: number): Money {
  const [whole = "0", part = ""] = amount.split(".");
  const millionths = (BigInt(whole) * 1_000_000n + BigInt(part.padEnd(6, "0").slice(0, 6))) * BigInt(count);
  const digits = String(millionths % 1_000_000n).padStart(6, "0");
  return { amount: `${millionths / 1_000_000n}.${digits}`, currency };
}

const PLURALS = new Intl.PluralRules("en");

/** "1 segment", "2 segments". */
export function counted(count: number, one: string, many = `${one}s`): string {
  return `${count.toLocaleString("en")} ${PLURALS.select(count) === "one" ? one : many}`;
}

/** "+1 415 555 2671": groups as an aid for the eye; the digits are those of the E.164 number. */
export function readable(phone: string): string {
  const us = /^\+1(\d{3})(\d{3})(\d{4})$/.exec(phone);
  return us ? `+1 ${us[1]} ${us[2]} ${us[3]}` : phone;
}

export function countryName(code: string | null): string {
  if (!code) return "";
  return new Intl.DisplayNames("en", { type: "region" }).of(code) ?? code;
}
