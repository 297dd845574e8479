import { locale } from "./locale.ts";

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const DAY_MS = 24 * HOUR_MS;

/** "2 min ago", "yesterday", or "Nov 3, 2026". */
export function formatTimeAgo(at: string, now: number): string {
  const then = Date.parse(at);
  const elapsed = now - then;
  if (elapsed < MINUTE_MS) return "just now";
  if (elapsed < HOUR_MS) return `${Math.floor(elapsed / MINUTE_MS)} min ago`;
  if (elapsed < DAY_MS) return `${Math.floor(elapsed / HOUR_MS)} hr ago`;
  const days = Math.floor(elapsed / DAY_MS);
  if (days === 1) return "yesterday";
  if (days < 14) return `${days} days ago`;
  return formatFullDate(at);
}

/** "in 3 hr", "in 6 days", or "expired". */
export function formatTimeUntil(at: string, now: number): string {
  const remaining = Date.parse(at) - now;
  if (remaining <= 0) return "expired";
  if (remaining < HOUR_MS) return `in ${Math.max(1, Math.round(remaining / MINUTE_MS))} min`;
  if (remaining < 2 * DAY_MS) return `in ${Math.round(remaining / HOUR_MS)} hr`;
  return `in ${Math.round(remaining / DAY_MS)} days`;
}

/** "Nov 3, 2026". */
export function formatFullDate(at: string): string {
  return new Date(at).toLocaleDateString(locale(), { day: "numeric", month: "short", year: "numeric" });
}

/** "2:02:07 PM". */
export function formatTimeWithSeconds(at: string): string {
  return new Date(at).toLocaleTimeString(locale(), {
    hour: "numeric",
    minute: "2-digit",
    second: "2-digit",
  });
}

/** "Nov 3, 2026, 2:02:07 PM". */
export function formatTimestamp(at: string): string {
  return `${formatFullDate(at)}, ${formatTimeWithSeconds(at)}`;
}
