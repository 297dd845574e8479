/** Whether visitors are told now that somebody is there. */
import { Badge } from "../../ui/badge.tsx";
import { useNow } from "../../ui/time.tsx";
import { type Hours, mistakes } from "./hours.ts";
import { inWords, openNow } from "./open-now.ts";

export function OpenNowBadge({ hours }: { hours: Hours | null }) {
  const now = useNow();
  if (!hours) return <Badge tone="good">Open now, round the clock</Badge>;
  if (mistakes(hours).size > 0) return null;
  const found = openNow(hours, new Date(now));
  return <Badge tone={found.open ? "good" : "notice"}>{inWords(found)}</Badge>;
}
