/** Date and duration formatting, in the browser's time zone unless another is given. */

import { DAY_MS, daysSince, HOUR_MS, MINUTE_MS, parseWallClock } from "./calendar.ts";
import { locale } from "./locale.ts";

export type Instant = string | number;

/** "2:02 PM". */
export function formatTime(at: Instant, timeZone?: string): string {
  return new Date(at).toLocaleTimeString(locale(), { timeStyle: "short", timeZone });
}

/** Formats "14:02" as "2:02 PM". */
export const formatTimeOfDay = (time: string) => formatTime(parseWallClock("2000-01-01", time), "UTC");

/** Always in English, to match "Today" and "Yesterday". */
export function formatWeekday(at: Instant, timeZone?: string): string {
  return new Date(at).toLocaleDateString("en", { weekday: "long", timeZone });
}

/** "Dec 28". */
export function formatDay(at: Instant, timeZone?: string): string {
  return new Date(at).toLocaleDateString(locale(), { day: "numeric", month: "short", timeZone });
}

/** "Monday, Dec 28". */
export function formatLongDay(at: Instant, timeZone: string): string {
  return `${formatWeekday(at, timeZone)}, ${formatDay(at, timeZone)}`;
}

/** "Nov 3, 2026". */
export function formatFullDate(at: string): string {
  return new Date(at).toLocaleDateString(locale(), { day: "numeric", month: "short", year: "numeric" });
}

function formatDate(at: string, now: number): string {
  return new Date(at).getFullYear() === new Date(now).getFullYear() ? formatDay(at) : formatFullDate(at);
}

/** "Nov 3, 2026, 2:02:07 PM". */
export function formatTimestamp(at: string): string {
  return `${formatFullDate(at)}, ${formatTimeWithSeconds(at)}`;
}

export function formatTimeWithSeconds(at: string): string {
  return new Date(at).toLocaleTimeString(locale(), { timeStyle: "medium" });
}

/** For example, `1 min`, `2 hr 5 min`, or `3 days`. */
export function formatWaitTime(since: string, now: number): string {
  const minutes = Math.max(1, Math.floor((now - Date.parse(since)) / MINUTE_MS));
  if (minutes < 60) {
    return `${minutes} min`;
  }
  const hours = Math.floor(minutes / 60);
  if (hours < 24) {
    return minutes % 60 === 0 ? `${hours} hr` : `${hours} hr ${minutes % 60} min`;
  }
  const days = Math.floor(hours / 24);
  return days === 1 ? "1 day" : `${days} days`;
}

/** Formats a past timestamp: the time if today, the day if this week, otherwise the date. */
export function formatRelativeTime(at: string, now: number): string {
  const days = daysSince(at, now);
  if (days <= 0) {
    return formatTime(at);
  }
  if (days === 1) {
    return "Yesterday";
  }
  if (days < 7) {
    return formatWeekday(at).slice(0, 3);
  }
  return formatDate(at, now);
}

export function formatDayHeading(at: string, now: number): string {
  const days = daysSince(at, now);
  if (days <= 0) {
    return "Today";
  }
  if (days === 1) {
    return "Yesterday";
  }
  if (days < 7) {
    return formatWeekday(at);
  }
  return formatDate(at, now);
}

/** Formats a future timestamp to follow "back": the time if today, otherwise the day. */
export function formatUpcoming(at: string, now: number): string {
  const days = -daysSince(at, now);
  if (days <= 0) {
    return `at ${formatTime(at)}`;
  }
  if (days === 1) {
    return "tomorrow";
  }
  return `on ${days < 7 ? formatWeekday(at) : formatDate(at, now)}`;
}

/** "Away until Monday", or null unless `at` is after `beyond` (default: now). */
export function formatAwayUntil(
  at: string | null | undefined,
  now: number,
  beyond?: string | null,
): string | null {
  if (!at || Date.parse(at) <= (beyond ? Date.parse(beyond) : now)) {
    return null;
  }
  return `Away until ${formatUpcoming(at, now).replace(/^(at|on) /, "")}`;
}

/** For example, "2:30 PM", "Tomorrow 8:00 AM", or "Nov 3 8:00 AM". */
export function formatDueTime(at: string, now: number): string {
  const days = -daysSince(at, now);
  if (days === 0) {
    return formatTime(at);
  }
  if (days === 1) {
    return `Tomorrow ${formatTime(at)}`;
  }

  const day = days < 0 ? formatRelativeTime(at, now) : formatDate(at, now);
  return `${day} ${formatTime(at)}`;
}

/** "2:02 PM" today, "Mon 2:02 PM" within a week, otherwise "Nov 3 2:02 PM". */
export function formatLogTime(at: string, now: number): string {
  if (daysSince(at, now) === 0) {
    return formatTime(at);
  }
  const isWithinWeek = Math.abs(now - Date.parse(at)) < 6 * DAY_MS;
  return `${isWithinWeek ? formatWeekday(at).slice(0, 3) : formatDate(at, now)} ${formatTime(at)}`;
}

/** "2 min ago", "yesterday", or "Nov 3, 2026". */
export function formatTimeAgo(at: string, now: number): string {
  const then = Date.parse(at);
  const elapsed = now - then;

  if (elapsed < MINUTE_MS) {
    return "just now";
  }
  if (elapsed < HOUR_MS) {
    return `${Math.floor(elapsed / MINUTE_MS)} min ago`;
  }
  if (elapsed < DAY_MS) {
    return `${Math.floor(elapsed / HOUR_MS)} hr ago`;
  }

  const days = Math.floor(elapsed / DAY_MS);
  if (days === 1) {
    return "yesterday";
  }
  if (days < 14) {
    return `${days} days ago`;
  }
  return formatFullDate(at);
}

/** "in 3 hr", "in 6 days", or "expired". */
export function formatTimeUntil(at: string, now: number): string {
  const remaining = Date.parse(at) - now;
  if (remaining <= 0) {
    return "expired";
  }
  if (remaining < HOUR_MS) {
    return `in ${Math.max(1, Math.round(remaining / MINUTE_MS))} min`;
  }
  if (remaining < 2 * DAY_MS) {
    return `in ${Math.round(remaining / HOUR_MS)} hr`;
  }
  return `in ${Math.round(remaining / DAY_MS)} days`;
}
