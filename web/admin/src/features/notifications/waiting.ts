/** Texts that wait for their time: for the end of quiet hours, or for the next try. */
import type { Delivery } from "./types.ts";

const AT_ONCE_MS = 1_000;

/** When a text that is not sent yet goes out, if that is not right away. */
export function goesOutAt({ step, due_at, updated_at, waits_for_return }: Delivery): string | null {
  if (waits_for_return) return null;
  return step === "queued" && Date.parse(due_at) > Date.parse(updated_at) + AT_ONCE_MS ? due_at : null;
}
