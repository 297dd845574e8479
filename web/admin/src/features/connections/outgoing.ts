/** A call of a webhook or a mailed chat, and when it is worth reading again. Pure. */
import type { Schemas } from "@deskbell/api-client/admin";

export type Outgoing = Schemas["Outgoing"];

const LOOK_AGAIN_MS = 1_500;
/** While an attempt runs, `next_at` is half a minute ahead. */
const SOON_MS = 45_000;

/** It waits, and not because an attempt has failed. */
export const isOnItsWay = ({ state, last_error }: Outgoing) => state === "waiting" && !last_error;

/** As `refetchInterval`: often while something is due soon, else not before it is. */
export function nextLook(all: readonly Outgoing[], now: number): number | false {
  const dueIn = all
    .filter(({ state }) => state === "waiting")
    .map((one) => (isOnItsWay(one) || !one.next_at ? 0 : Date.parse(one.next_at) - now));
  return dueIn.length > 0 && Math.max(LOOK_AGAIN_MS, Math.min(...dueIn) - SOON_MS);
}
