/** Statistics derived from the server's counts. */
import type { HeatmapCell, Report, WaitBucket } from "./types.ts";

/** Proportions are meaningless with fewer chats. */
export const SAMPLE_SIZE_MIN = 5;

const EXACT_COUNT_MAX = 30;

export function countByWait({ waited }: Report, ...buckets: WaitBucket[]): number {
  return waited
    .filter((entry) => buckets.includes(entry.waited))
    .reduce((sum, entry) => sum + entry.chats, 0);
}

/** Starts a sentence: "6 were", or "7 in 10 were" for large totals. Never rounds to all or none. */
export function formatShare(matching: number, chats: number): string {
  const were = (count: number) => (count === 1 ? "was" : "were");
  if (matching === 0) return "None were";
  if (matching === chats && chats > 1) return "All were";
  if (chats <= EXACT_COUNT_MAX) return `${matching} ${were(matching)}`;
  const tenths = Math.round((10 * matching) / chats);
  if (tenths === 0) return "Very few were";
  return tenths === 10 ? "Nearly all were" : `${tenths} in 10 ${were(tenths)}`;
}

/** The cell with the most waits over 15 minutes, given enough chats. Ties go to the one with fewer chats. */
export function findSlowestCell(cells: readonly HeatmapCell[]): HeatmapCell | undefined {
  return cells
    .filter(({ chats, over_15_min }) => chats >= SAMPLE_SIZE_MIN && over_15_min > 0)
    .sort((entry, other) => other.over_15_min - entry.over_15_min || entry.chats - other.chats)[0];
}

const SHADES = 3;

/** Returns 0 to 3. A single slow chat never gets a dark shade. */
export function heatmapShade({ over_15_min }: HeatmapCell, cells: readonly HeatmapCell[]): number {
  return Math.ceil((SHADES * over_15_min) / Math.max(SHADES, ...cells.map((cell) => cell.over_15_min)));
}
