/** Computes the progress of a test push notification. */
import type { Wish } from "./here.ts";

export const IN_S = 5;
const LATE_MS = (IN_S + 20) * 1_000;
/** Anything the device displays after this is an unrelated notification. */
const FORGOTTEN_MS = 5 * 60_000;

export type Stage = { is: "none" | "waiting" | "late" } | { is: "arrived"; seconds: string };

export function stageOf(test: Wish["test"], shownAt: string | null | undefined, now: number): Stage {
  if (!test || now - test.askedAt > FORGOTTEN_MS) return { is: "none" };
  const took = Date.parse(shownAt ?? "") - Date.parse(test.dueAt);
  if (took >= 0)
    return { is: "arrived", seconds: Math.max(0.1, took / 1_000).toFixed(took < 10_000 ? 1 : 0) };
  return { is: now - test.askedAt > LATE_MS ? "late" : "waiting" };
}
