/** Computes the progress of a test push notification. */
import type { PushPreference } from "./preference.ts";

export const TEST_DELAY_S = 5;
const LATE_MS = (TEST_DELAY_S + 20) * 1_000;
/** Anything the device displays after this is an unrelated notification. */
const EXPIRY_MS = 5 * 60_000;

export type TestStage = { is: "none" | "waiting" | "late" } | { is: "arrived"; seconds: string };

export function getTestStage(
  test: PushPreference["test"],
  shownAt: string | null | undefined,
  now: number,
): TestStage {
  if (!test || now - test.askedAt > EXPIRY_MS) {
    return { is: "none" };
  }
  const latencyMs = Date.parse(shownAt ?? "") - Date.parse(test.dueAt);
  if (latencyMs >= 0) {
    return { is: "arrived", seconds: Math.max(0.1, latencyMs / 1_000).toFixed(latencyMs < 10_000 ? 1 : 0) };
  }
  return { is: now - test.askedAt > LATE_MS ? "late" : "waiting" };
}
