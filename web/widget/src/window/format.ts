/** Times, durations and other values in the visitor's language. */
import type { Words } from "./words.ts";

const MINUTE_S = 60;
const HOUR_S = 3_600;
const DAY_MS = 86_400_000;

/** "4 min"; never less than a minute, whole hours from an hour and a half on. */
export function duration(seconds: number, locale: string): string {
  const hours = seconds >= 1.5 * HOUR_S;
  const value = Math.max(1, Math.ceil(seconds / (hours ? HOUR_S : MINUTE_S)));
  const unit = hours ? "hour" : "minute";
  return new Intl.NumberFormat(locale, { style: "unit", unit }).format(value);
}

export function clock(at: Date, locale: string): string {
  return at.toLocaleTimeString(locale, { hour: "numeric", minute: "2-digit" });
}

/** "today", "yesterday", "tomorrow", or the date. */
export function day(at: Date, now: Date, locale: string): string {
  const days = daysBetween(now, at);
  if (Math.abs(days) < 2) return new Intl.RelativeTimeFormat(locale, { numeric: "auto" }).format(days, "day");
  return at.toLocaleDateString(locale, { weekday: "long", day: "numeric", month: "long" });
}

/** When somebody is there again: the time alone if that is today, the date from a week on. */
export function backAt(iso: string, words: Words, locale: string): string {
  const at = new Date(iso);
  const now = new Date();
  const time = fill(words.atTime, clock(at, locale));
  const days = daysBetween(now, at);
  if (days === 0) return fill(words.backAt, time);
  if (days === 1) return fill(words.backAt, `${day(at, now, locale)} ${time}`);
  const date = days < 7 ? ({ weekday: "long" } as const) : ({ day: "numeric", month: "long" } as const);
  const back = days < 7 ? words.backOnWeekday : words.backOnDate;
  return fill(back, `${at.toLocaleDateString(locale, date)} ${time}`);
}

const midnight = (at: Date) => new Date(at).setHours(0, 0, 0, 0);

/** By the calendar. */
export function daysBetween(from: Date, to: Date): number {
  return Math.round((midnight(to) - midnight(from)) / DAY_MS);
}

/** Puts a value in the place that the words leave for it. */
export function fill(text: string, value: string): string {
  return text.replace("%", () => value);
}
