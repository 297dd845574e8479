/** Formats times and reasons for the delivery log. */
import { locale } from "../../../ui/locale.ts";
import { deliveredAt } from "../channel.ts";
import { pluralize } from "../strings.ts";
import type { Delivery } from "../types.ts";

const DAY_MS = 24 * 60 * 60 * 1_000;

/** "2:02 PM" today, "Mon 2:02 PM" within a week, otherwise "Nov 3 2:02 PM". */
export function formatLogTime(at: string, now: number): string {
  const then = new Date(at);
  const today = new Date(now);
  const time = then.toLocaleTimeString(locale(), { timeStyle: "short" });
  if (then.toDateString() === today.toDateString()) return time;
  if (Math.abs(now - then.getTime()) < 6 * DAY_MS)
    return `${then.toLocaleDateString("en", { weekday: "short" })} ${time}`;
  const year = then.getFullYear() !== today.getFullYear() && { year: "numeric" as const };
  return `${then.toLocaleDateString(locale(), { day: "numeric", month: "short", ...year })} ${time}`;
}

/** Excludes time spent waiting for quiet hours to end. */
export function latencySeconds(delivery: Delivery): number {
  const { created_at, due_at } = delivery;
  const startedAt = Math.max(Date.parse(created_at), Date.parse(due_at));
  return Math.max(1, Math.round((Date.parse(deliveredAt(delivery)) - startedAt) / 1_000));
}

/** "3 sec" or "3 seconds". */
export function formatLatency(delivery: Delivery, length: "short" | "long"): string {
  const seconds = latencySeconds(delivery);
  if (seconds < 120) return length === "short" ? `${seconds} sec` : pluralize(seconds, "second");
  const minutes = Math.round(seconds / 60);
  return length === "short" ? `${minutes} min` : pluralize(minutes, "minute");
}

export function describeResend(reason: string): string {
  if (reason === "possible_duplicate") return "The first attempt wasn't confirmed, so it may arrive twice";
  if (reason === "after_carrier_failure") return "The carrier couldn't deliver the first attempt";
  return reason;
}
