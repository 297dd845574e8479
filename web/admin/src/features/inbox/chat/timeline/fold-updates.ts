/** Folds consecutive system lines into one, so that the conversation stands out. */
import { summarizeDeliveries } from "./notice-summary.ts";
import type { TimelineItem } from "./timeline-items.ts";

export function foldUpdates(items: readonly TimelineItem[]): readonly TimelineItem[] {
  const folded: TimelineItem[] = [];
  for (const item of items) {
    const previous = folded.at(-1);
    if (previous && isRoutine(previous) && isRoutine(item)) {
      const earlier = previous.kind === "updates" ? previous.items : [previous];
      folded.splice(-1, 1, { kind: "updates", key: previous.key, items: [...earlier, item] });
    } else {
      folded.push(item);
    }
  }
  return folded;
}

/** A failed delivery keeps its own line. So does an auto-reply, since the customer has read it. */
function isRoutine(item: TimelineItem): boolean {
  if (item.kind === "notices") {
    return !summarizeDeliveries(item.deliveries).hasFailed;
  }
  return item.kind === "change" || item.kind === "updates";
}
