/** URL search parameters for the delivery log. */
import { KIND_NAMES } from "./kinds.ts";
import type { NoticeKind, Step } from "./types.ts";
import { STEPS } from "./words.ts";

export const SEARCH_CHARS_MAX = 100;

export interface NotificationsSearch {
  q?: string;
  /** "today", "yesterday", "week", a date ("2026-11-23"), or an inclusive range ("2026-11-23..2026-12-22"). */
  days?: string;
  /** Show undelivered notifications only. */
  missed?: true;
  step?: Step;
  kind?: NoticeKind;
  recipient_id?: string;
}

const DAY = /2\d{3}-(0[1-9]|1[0-2])-(0[1-9]|[12]\d|3[01])/.source;
const DAYS = new RegExp(`^(today|yesterday|week|${DAY}([.][.]${DAY})?)$`);

export function notificationsSearch(search: Record<string, unknown>): NotificationsSearch {
  const step = STEPS.find((one) => one === search.step);
  const kind = KIND_NAMES.find((one) => one === search.kind);
  const q = textOf(search.q).trim().slice(0, SEARCH_CHARS_MAX);
  const days = textOf(search.days);
  const recipient_id = textOf(search.recipient_id);
  return {
    ...(q && { q }),
    ...(DAYS.test(days) && { days }),
    ...(search.missed === true && { missed: true }),
    ...(step && { step }),
    ...(kind && { kind }),
    ...(recipient_id && { recipient_id }),
  };
}

/** The router parses all-digit values as numbers. */
function textOf(value: unknown): string {
  return typeof value === "string" || typeof value === "number" ? String(value) : "";
}
