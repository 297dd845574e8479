import { locale } from "./locale.ts";

const MINUTE_MS = 60_000;
const HOUR_MS = 60 * MINUTE_MS;
const DAY_MS = 24 * HOUR_MS;

/** "2 min ago", "yesterday", or "Nov 3, 2026". */
export function ago(at: string, now: number): string {
  const then = Date.parse(at);
  const passed = now - then;
  if (passed < MINUTE_MS) return "just now";
  if (passed < HOUR_MS) return `${Math.floor(passed / MINUTE_MS)} min ago`;
  if (passed < DAY_MS) return `${Math.floor(passed / HOUR_MS)} hr ago`;
  const days = Math.floor(passed / DAY_MS);
  if (days === 1) return "yesterday";
  if (days < 14) return `${days} days ago`;
  return day(at);
}

/** "in 3 hr", "in 6 days", or "expired". */
export function until(at: string, now: number): string {
  const left = Date.parse(at) - now;
  if (left <= 0) return "expired";
  if (left < HOUR_MS) return `in ${Math.max(1, Math.round(left / MINUTE_MS))} min`;
  if (left < 2 * DAY_MS) return `in ${Math.round(left / HOUR_MS)} hr`;
  return `in ${Math.round(left / DAY_MS)} days`;
}

/** "Nov 3, 2026". */
export function day(at: string): string {
  return new Date(at).toLocaleDateString(locale(), { day: "numeric", month: "short", year: "numeric" });
}

/** "2:02:07 PM". */
export function timeOfDay(at: string): string {
  return new Date(at).toLocaleTimeString(locale(), {
    hour: "numeric",
    minute: "2-digit",
    second: "2-digit",
  });
}

/** "Nov 3, 2026, 2:02:07 PM". */
export function exactly(at: string): string {
  return `${day(at)}, ${timeOfDay(at)}`;
}
