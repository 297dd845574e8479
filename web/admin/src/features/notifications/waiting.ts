/** Texts can be delayed by quiet hours or a retry. */
import type { Delivery } from "./types.ts";

const AT_ONCE_MS = 1_000;

/** When a queued text will be sent, or null if it isn't scheduled for later. */
export function goesOutAt({ step, due_at, updated_at, waits_for_return }: Delivery): string | null {
  if (waits_for_return) return null;
  return step === "queued" && Date.parse(due_at) > Date.parse(updated_at) + AT_ONCE_MS ? due_at : null;
}
