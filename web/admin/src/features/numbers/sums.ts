/** Statistics derived from the server's counts. */
import type { Cell, Numbers, Waited } from "./types.ts";

/** Proportions are meaningless with fewer chats. */
export const ENOUGH_CHATS = 5;

const FEW_CHATS = 30;

export function chatsThatWaited({ waited }: Numbers, ...classes: Waited[]): number {
  return waited.filter((one) => classes.includes(one.waited)).reduce((sum, one) => sum + one.chats, 0);
}

/** Starts a sentence: "6 were", or "7 in 10 were" for large totals. Never rounds to all or none. */
export function shareOf(some: number, chats: number): string {
  const were = (count: number) => (count === 1 ? "was" : "were");
  if (some === 0) return "None were";
  if (some === chats && chats > 1) return "All were";
  if (chats <= FEW_CHATS) return `${some} ${were(some)}`;
  const tenths = Math.round((10 * some) / chats);
  if (tenths === 0) return "Very few were";
  return tenths === 10 ? "Nearly all were" : `${tenths} in 10 ${were(tenths)}`;
}

/** The cell with the most waits over 15 minutes, given enough chats. Ties go to the one with fewer chats. */
export function slowestOf(cells: readonly Cell[]): Cell | undefined {
  return cells
    .filter(({ chats, over_15_min }) => chats >= ENOUGH_CHATS && over_15_min > 0)
    .sort((one, other) => other.over_15_min - one.over_15_min || one.chats - other.chats)[0];
}

const SHADES = 3;

/** Returns 0 to 3. A single slow chat never gets a dark shade. */
export function shadeOf({ over_15_min }: Cell, cells: readonly Cell[]): number {
  return Math.ceil((SHADES * over_15_min) / Math.max(SHADES, ...cells.map((cell) => cell.over_15_min)));
}
