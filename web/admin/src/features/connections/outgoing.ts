/** Status and polling helpers for webhook deliveries and transcript emails. */
import type { Schemas } from "@deskbell/api-client/admin";

export type Outgoing = Schemas["Outgoing"];

const LOOK_AGAIN_MS = 1_500;
/** Covers in-flight attempts, whose `next_at` is 30 seconds ahead. */
const SOON_MS = 45_000;

/** Whether the job is pending with no failed attempt. */
export const isOnItsWay = ({ state, last_error }: Outgoing) => state === "waiting" && !last_error;

/** For `refetchInterval`. Polls frequently if a job is due soon, and otherwise waits until one is. */
export function nextLook(all: readonly Outgoing[], now: number): number | false {
  const dueIn = all
    .filter(({ state }) => state === "waiting")
    .map((one) => (isOnItsWay(one) || !one.next_at ? 0 : Date.parse(one.next_at) - now));
  return dueIn.length > 0 && Math.max(LOOK_AGAIN_MS, Math.min(...dueIn) - SOON_MS);
}
