import { expect, test } from "vitest";
import { findSlowestCell, formatShare } from "../src/features/reports/stats.ts";

test.each([
  [58, 84, "7 in 10 were"],
  [83, 84, "Nearly all were"],
  [84, 84, "All were"],
  [1, 84, "Very few were"],
  [0, 84, "None were"],
  [4, 6, "4 were"],
  [1, 4, "1 was"],
])("%i of %i chats: %s", (count, chats, expected) => expect(formatShare(count, chats)).toBe(expected));

test("slowest hour requires at least five chats and one long wait", () => {
  const cell = (chats: number, over_15_min: number) => ({ weekday: 6, hour: 15, chats, over_15_min });
  expect(findSlowestCell([cell(4, 4), cell(9, 0)])).toBeUndefined();
  expect(findSlowestCell([cell(4, 4), cell(9, 2), cell(5, 2), cell(5, 1)])).toEqual(cell(5, 2));
});
