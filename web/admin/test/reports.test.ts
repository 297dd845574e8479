import { expect, test } from "vitest";
import { describeChange, findSlowestCell, formatShare } from "../src/features/reports/stats.ts";
import { formatDuration } from "../src/features/reports/strings.ts";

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
  const cell = (chats: number, slow: number) => ({ weekday: 6, hour: 15, chats, over_15_min: 0, slow });
  expect(findSlowestCell([cell(4, 4), cell(9, 0)])).toBeUndefined();
  expect(findSlowestCell([cell(4, 4), cell(9, 2), cell(5, 2), cell(5, 1)])).toEqual(cell(5, 2));
});

test.each([
  [0, "0s"],
  [59, "59s"],
  [190, "3m 10s"],
  [3_659, "1h"],
  [273_600, "3d 4h"],
])("%i seconds: %s", (seconds, expected) => expect(formatDuration(seconds)).toBe(expected));

test.each([
  [240, 320, "25% faster"],
  [1, 1_000, "99% faster"],
  [300, 100, "200% slower"],
  [1_001, 1_000, "No change"],
  [5, 0, "Up"],
])("%i after %i: %s", (current, previous, expected) =>
  expect(describeChange(current, previous, ["faster", "slower"]).text).toBe(expected),
);
