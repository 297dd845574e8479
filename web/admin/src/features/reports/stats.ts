/** Statistics derived from the server's counts. */
import { formatCount } from "./strings.ts";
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
  if (matching === 0) {
    return "None were";
  }
  if (matching === chats && chats > 1) {
    return "All were";
  }
  if (chats <= EXACT_COUNT_MAX) {
    return `${matching} ${were(matching)}`;
  }
  const tenths = Math.round((10 * matching) / chats);
  if (tenths === 0) {
    return "Very few were";
  }
  return tenths === 10 ? "Nearly all were" : `${tenths} in 10 ${were(tenths)}`;
}

/** The cell with the most slow chats, given enough chats. Ties go to the one with fewer chats. */
export function findSlowestCell(cells: readonly HeatmapCell[]): HeatmapCell | undefined {
  return cells
    .filter(({ chats, slow }) => chats >= SAMPLE_SIZE_MIN && slow > 0)
    .sort((entry, other) => other.slow - entry.slow || entry.chats - other.chats)[0];
}

const SHADES = 3;

/** Returns 1 to 3. A single chat never gets a dark shade. */
export function heatmapShade({ chats }: HeatmapCell, cells: readonly HeatmapCell[]): number {
  return Math.ceil((SHADES * chats) / Math.max(SHADES, ...cells.map((cell) => cell.chats)));
}

export interface Change {
  /** "28% faster". */
  text: string;
  direction: "down" | "up" | "none";
}

/** Compares a figure with the previous period's. The words follow the percentage. */
export function describeChange(current: number, previous: number, [down, up]: [string, string]): Change {
  if (previous === 0) {
    return current === 0 ? NO_CHANGE : { text: "Up", direction: "up" };
  }
  const percent = Math.round((100 * Math.abs(current - previous)) / previous);
  if (percent === 0) {
    return NO_CHANGE;
  }
  // "100% faster" would mean no wait at all.
  if (current < previous) {
    return { text: `${Math.min(percent, current > 0 ? 99 : 100)}% ${down}`, direction: "down" };
  }
  return { text: `${formatCount(percent)}% ${up}`, direction: "up" };
}

const NO_CHANGE: Change = { text: "No change", direction: "none" };
