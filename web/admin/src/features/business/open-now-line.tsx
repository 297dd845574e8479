/** Shows whether customers currently see the business as open. */
import { useNow } from "../../ui/time.tsx";
import type { Hours } from "./hours.ts";
import { inWords, openNow } from "./open-now.ts";

/** `null` hours mean always open. */
export function OpenNowLine({ hours }: { hours: Hours | null }) {
  const now = useNow();
  const found = hours ? openNow(hours, new Date(now)) : { open: true, next: null };
  return (
    <>
      <span className="dot" data-off={found.open ? undefined : ""} />
      {inWords(found)}.
    </>
  );
}
