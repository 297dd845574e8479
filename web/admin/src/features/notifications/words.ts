/** Steps, reasons and prices in words for people. */
import type { Tone } from "../../ui/badge.tsx";
import { KINDS, TYPES } from "./kinds.ts";
import type { Attempt, DisabledReason, Money, NoticeType, RecipientRole, Step } from "./types.ts";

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
    .map((type) => KINDS[type].short)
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
