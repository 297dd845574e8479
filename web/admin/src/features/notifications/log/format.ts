import { deliveredAt } from "../channel.ts";
import { pluralize } from "../strings.ts";
import type { Delivery } from "../types.ts";

/** Excludes time spent waiting for quiet hours to end. */
function latencySeconds(delivery: Delivery): number {
  const { created_at, due_at } = delivery;
  const startedAt = Math.max(Date.parse(created_at), Date.parse(due_at));
  return Math.max(1, Math.round((Date.parse(deliveredAt(delivery)) - startedAt) / 1_000));
}

/** "3 sec" or "3 seconds". */
export function formatLatency(delivery: Delivery, length: "short" | "long"): string {
  const seconds = latencySeconds(delivery);
  if (seconds < 120) {
    return length === "short" ? `${seconds} sec` : pluralize(seconds, "second");
  }
  const minutes = Math.round(seconds / 60);
  return length === "short" ? `${minutes} min` : pluralize(minutes, "minute");
}

export function describeResend(reason: string): string {
  if (reason === "possible_duplicate") {
    return "The first attempt wasn't confirmed, so it may arrive twice";
  }
  if (reason === "after_carrier_failure") {
    return "The carrier couldn't deliver the first attempt";
  }
  return reason;
}
