/** Texts can be delayed by quiet hours or a retry. */
import type { Delivery } from "./types.ts";

const IMMEDIATE_WITHIN_MS = 1_000;

/** When a queued text will be sent, or null if it isn't scheduled for later. */
export function scheduledSendTime({ step, due_at, updated_at, waits_for_return }: Delivery): string | null {
  if (waits_for_return) {
    return null;
  }
  return step === "queued" && Date.parse(due_at) > Date.parse(updated_at) + IMMEDIATE_WITHIN_MS
    ? due_at
    : null;
}
