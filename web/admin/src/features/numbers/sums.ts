/** What is worked out from the server's counts. Pure. */
import type { Cell, Numbers, Waited } from "./types.ts";

/** Of fewer chats, a share says nothing. */
export const ENOUGH_CHATS = 5;

const FEW_CHATS = 30;

export function chatsThatWaited({ waited }: Numbers, ...classes: Waited[]): number {
  return waited.filter((one) => classes.includes(one.waited)).reduce((sum, one) => sum + one.chats, 0);
}

/** Begins a sentence: "6 were", and of many "7 in 10 were". Rounding never makes all of most, or none of few. */
export function shareOf(some: number, chats: number): string {
  const were = (count: number) => (count === 1 ? "was" : "were");
  if (some === 0) return "None were";
  if (some === chats && chats > 1) return "All were";
  if (chats <= FEW_CHATS) return `${some} ${were(some)}`;
  const tenths = Math.round((10 * some) / chats);
  if (tenths === 0) return "Very few were";
  return tenths === 10 ? "Nearly all were" : `${tenths} in 10 ${were(tenths)}`;
}

/** Where most waited over 15 minutes, among those with enough chats; of two such, where fewer wrote. */
export function slowestOf(cells: readonly Cell[]): Cell | undefined {
  return cells
    .filter(({ chats, over_15_min }) => chats >= ENOUGH_CHATS && over_15_min > 0)
    .sort((one, other) => other.over_15_min - one.over_15_min || one.chats - other.chats)[0];
}

const SHADES = 3;

/** 0 to 3. One slow chat alone is never dark. */
export function shadeOf({ over_15_min }: Cell, cells: readonly Cell[]): number {
  return Math.ceil((SHADES * over_15_min) / Math.max(SHADES, ...cells.map((cell) => cell.over_15_min)));
}
