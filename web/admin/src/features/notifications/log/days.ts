/** Date filters for the delivery log. Days use the device's time zone, like the log's timestamps. */
import { locale } from "../../../ui/locale.ts";
import { day } from "../../../ui/when.ts";

/** `from` and `until` are day offsets from today. */
export const SPANS: Record<string, { label: string; from: number; until?: number }> = {
  today: { label: "Today", from: 0 },
  yesterday: { label: "Yesterday", from: -1, until: 0 },
  week: { label: "Last 7 days", from: -6 },
};

export function isOneDay(days: string | undefined): days is string {
  return days !== undefined && !SPANS[days] && !days.includes("..");
}

export function daysLabel(days: string | undefined): string {
  if (!days) return "All dates";
  const [first, last] = days.split("..");
  if (!last) return SPANS[days]?.label ?? day(`${days}T00:00`);
  const short = new Intl.DateTimeFormat(locale(), { day: "numeric", month: "short", year: "2-digit" });
  return [first, last].map((date) => short.format(new Date(`${date}T00:00`))).join(" – ");
}

export function instantsOf(days: string | undefined, now: number): { from?: string; until?: string } {
  if (!days) return {};
  const midnight = (start: Date, later: number) =>
    new Date(start.getFullYear(), start.getMonth(), start.getDate() + later).toISOString();
  const span = SPANS[days];
  if (!span) {
    const [first, last = first] = days.split("..");
    return { from: midnight(new Date(`${first}T00:00`), 0), until: midnight(new Date(`${last}T00:00`), 1) };
  }
  const { from, until } = span;
  const today = new Date(now);
  return { from: midnight(today, from), ...(until !== undefined && { until: midnight(today, until) }) };
}

/** For example, "2026-11-23". */
export function dateOf(now: number): string {
  return new Date(now - new Date(now).getTimezoneOffset() * 60_000).toISOString().slice(0, 10);
}
