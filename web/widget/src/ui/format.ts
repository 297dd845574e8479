/** Locale-aware formatting. */
import type { Strings } from "./strings.ts";

const MINUTE_S = 60;
const HOUR_S = 3_600;
const DAY_MS = 86_400_000;

/** Formats like "4 min". Rounds up to at least a minute, and to whole hours from 90 minutes. */
export function formatDuration(seconds: number, locale: string): string {
  const hours = seconds >= 1.5 * HOUR_S;
  const value = Math.max(1, Math.ceil(seconds / (hours ? HOUR_S : MINUTE_S)));
  const unit = hours ? "hour" : "minute";
  return new Intl.NumberFormat(locale, { style: "unit", unit }).format(value);
}

export function formatTime(at: Date, locale: string): string {
  return at.toLocaleTimeString(locale, { hour: "numeric", minute: "2-digit" });
}

/** "today", "yesterday", "tomorrow", or the date. */
export function formatDay(at: Date, now: Date, locale: string): string {
  const days = daysBetween(now, at);
  if (Math.abs(days) < 2) {
    return new Intl.RelativeTimeFormat(locale, { numeric: "auto" }).format(days, "day");
  }
  return at.toLocaleDateString(locale, { weekday: "long", day: "numeric", month: "long" });
}

/**
 * Formats the reopening time. Omits the day if it's today, and uses the date if it's a week or more away. Like the
 * auto-reply, it uses the business's time zone, which it names if the customer's clock differs.
 */
export function formatBackAt(iso: string, strings: Strings, locale: string, timeZone?: string): string {
  const instant = new Date(iso);
  const at = wallClockIn(instant, timeZone);
  const now = wallClockIn(new Date(), timeZone);

  const isElsewhere = at.getTime() !== wallClockIn(instant).getTime();
  const clock = isElsewhere
    ? instant.toLocaleTimeString(locale, {
        hour: "numeric",
        minute: "2-digit",
        timeZone,
        timeZoneName: "short",
      })
    : formatTime(at, locale);
  const time = interpolate(strings.atTime, clock);

  const days = daysBetween(now, at);
  if (days === 0) {
    return interpolate(strings.backAt, time);
  }
  if (days === 1) {
    return interpolate(strings.backAt, `${formatDay(at, now, locale)} ${time}`);
  }
  const date = days < 7 ? ({ weekday: "long" } as const) : ({ day: "numeric", month: "long" } as const);
  const template = days < 7 ? strings.backOnWeekday : strings.backOnDate;
  return interpolate(template, `${at.toLocaleDateString(locale, date)} ${time}`);
}

/** A local date that shows what the clocks in `timeZone` show at `instant`. */
function wallClockIn(instant: Date, timeZone?: string): Date {
  try {
    // Swedish dates are in ISO order, which every browser parses.
    return new Date(instant.toLocaleString("sv", { timeZone }).replace(" ", "T"));
  } catch {
    // An old browser may not know a new zone.
    return wallClockIn(instant);
  }
}

const midnight = (at: Date) => new Date(at).setHours(0, 0, 0, 0);

/** Counts calendar days. */
export function daysBetween(from: Date, to: Date): number {
  return Math.round((midnight(to) - midnight(from)) / DAY_MS);
}

/** Replaces the `%` placeholder. */
export function interpolate(text: string, value: string): string {
  return text.replace("%", () => value);
}
