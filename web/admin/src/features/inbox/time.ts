/** Date and duration formatting. */
import { locale } from "../../ui/locale.ts";

const MINUTE_MS = 60_000;
const DAY_MS = 86_400_000;

export function formatTime(at: string): string {
  return new Date(at).toLocaleTimeString(locale(), { timeStyle: "short" });
}

export function formatExactTime(at: string): string {
  return new Date(at).toLocaleTimeString(locale(), { timeStyle: "medium" });
}

export function inHours(hours: number): string {
  return new Date(Date.now() + hours * 60 * MINUTE_MS).toISOString();
}

/** Before 5 AM, "tomorrow" means the coming morning. */
export function tomorrowMorning(): string {
  const date = new Date();
  if (date.getHours() >= 5) date.setDate(date.getDate() + 1);
  date.setHours(8, 0, 0, 0);
  return date.toISOString();
}

/** For example, `1 min`, `2 hr 5 min`, or `3 days`. */
export function formatWaitTime(since: string, now: number): string {
  const minutes = Math.max(1, Math.floor((now - Date.parse(since)) / MINUTE_MS));
  if (minutes < 60) return `${minutes} min`;
  const hours = Math.floor(minutes / 60);
  if (hours < 24) return minutes % 60 === 0 ? `${hours} hr` : `${hours} hr ${minutes % 60} min`;
  const days = Math.floor(hours / 24);
  return days === 1 ? "1 day" : `${days} days`;
}

/** Formats a past timestamp: the time if today, the day if this week, otherwise the date. */
export function formatRelativeTime(at: string, now: number): string {
  const days = daysBetween(at, now);
  if (days <= 0) return formatTime(at);
  if (days === 1) return "Yesterday";
  if (days < 7) return formatWeekday(at).slice(0, 3);
  return formatDate(at, now);
}

export function formatDayHeading(at: string, now: number): string {
  const days = daysBetween(at, now);
  if (days <= 0) return "Today";
  if (days === 1) return "Yesterday";
  if (days < 7) return formatWeekday(at);
  return formatDate(at, now);
}

/** Formats a future timestamp to follow "back": the time if today, otherwise the day. */
export function formatUpcoming(at: string, now: number): string {
  const days = -daysBetween(at, now);
  if (days <= 0) return `at ${formatTime(at)}`;
  if (days === 1) return "tomorrow";
  return `on ${days < 7 ? formatWeekday(at) : formatDate(at, now)}`;
}

/** "Away until Monday", or null unless `at` is after `beyond` (default: now). */
export function formatAwayUntil(
  at: string | null | undefined,
  now: number,
  beyond?: string | null,
): string | null {
  if (!at || Date.parse(at) <= (beyond ? Date.parse(beyond) : now)) return null;
  return `Away until ${formatUpcoming(at, now).replace(/^(at|on) /, "")}`;
}

/** For example, "2:30 PM", "Tomorrow 8:00 AM", or "Nov 3 8:00 AM". */
export function formatDueTime(at: string, now: number): string {
  const days = -daysBetween(at, now);
  if (days === 0) return formatTime(at);
  return `${days === 1 ? "Tomorrow" : days < 0 ? formatRelativeTime(at, now) : formatDate(at, now)} ${formatTime(at)}`;
}

export function isSameDay(a: string, b: string): boolean {
  return new Date(a).toDateString() === new Date(b).toDateString();
}

function formatDate(at: string, now: number): string {
  const thisYear = new Date(at).getFullYear() === new Date(now).getFullYear();
  const year = thisYear ? undefined : "numeric";
  return new Date(at).toLocaleDateString(locale(), { day: "numeric", month: "short", year });
}

/** Always in English, to match "Today" and "Yesterday". */
function formatWeekday(at: string): string {
  return new Date(at).toLocaleDateString("en", { weekday: "long" });
}

/** Calendar days since `at`, rounded to allow for daylight saving time. */
function daysBetween(at: string, now: number): number {
  const midnight = (date: Date) => date.setHours(0, 0, 0, 0);
  return Math.round((midnight(new Date(now)) - midnight(new Date(at))) / DAY_MS);
}
