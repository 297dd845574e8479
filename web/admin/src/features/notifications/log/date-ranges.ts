/** Date filters for the delivery log. Days use the device's time zone, like the log's timestamps. */

import { formatFullDate } from "@deskbell/core/time/format.ts";
import { locale } from "@deskbell/core/time/locale.ts";

/** `from` and `until` are day offsets from today. */
export const DATE_PRESETS: Record<string, { label: string; from: number; until?: number }> = {
  today: { label: "Today", from: 0 },
  yesterday: { label: "Yesterday", from: -1, until: 0 },
  week: { label: "Last 7 days", from: -6 },
};

export function isSingleDay(days: string | undefined): days is string {
  return days !== undefined && !DATE_PRESETS[days] && !days.includes("..");
}

export function dateRangeLabel(days: string | undefined): string {
  if (!days) {
    return "All dates";
  }
  const [first, last] = days.split("..");
  if (!last) {
    return DATE_PRESETS[days]?.label ?? formatFullDate(`${days}T00:00`);
  }
  const short = new Intl.DateTimeFormat(locale(), { day: "numeric", month: "short", year: "2-digit" });
  return [first, last].map((date) => short.format(new Date(`${date}T00:00`))).join(" – ");
}

export function resolveDateRange(days: string | undefined, now: number): { from?: string; until?: string } {
  if (!days) {
    return {};
  }
  const midnight = (start: Date, offsetDays: number) =>
    new Date(start.getFullYear(), start.getMonth(), start.getDate() + offsetDays).toISOString();
  const preset = DATE_PRESETS[days];
  if (!preset) {
    const [first, last = first] = days.split("..");
    return { from: midnight(new Date(`${first}T00:00`), 0), until: midnight(new Date(`${last}T00:00`), 1) };
  }
  const { from, until } = preset;
  const today = new Date(now);
  return { from: midnight(today, from), ...(until !== undefined && { until: midnight(today, until) }) };
}
