/** Shows whether customers currently see the business as open. */

import { BusinessClock } from "../../time/business-clock.ts";
import { useNow } from "../../time/use-now.ts";
import type { Hours } from "./hours.ts";
import { formatOpenStatus, getOpenStatus } from "./open-status.ts";

/** `null` hours mean always open. */
export function OpenStatusLabel({ hours }: { hours: Hours | null }) {
  const now = useNow();
  const status = hours ? getOpenStatus(hours, new Date(now)) : { open: true, next: null };
  return (
    <>
      <span className="dot" data-off={status.open ? undefined : ""} />
      {formatOpenStatus(status)}
      {status.next && new BusinessClock(hours?.timeZone).zoneSuffix(now)}.
    </>
  );
}
