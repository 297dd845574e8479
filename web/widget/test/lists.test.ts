import fc from "fast-check";
import { expect, test } from "vitest";
import * as lists from "../build/lists.mjs";
import { ownLists } from "../build/own-lists.mjs";

type Pair = { rank: number; name: string };

const pair = fc.record({ rank: fc.integer({ min: 0, max: 3 }), name: fc.string() });
const low = ({ rank }: Pair, index = 0) => rank + index < 2;
const byRank = (item: Pair, other: Pair) => item.rank - other.rank;

/** Each helper paired with its native method, to compare return values and mutations. */
const cases: [string, (list: Pair[]) => unknown, (list: Pair[]) => unknown][] = [
  ["some", (list) => lists.some(list, low), (list) => list.some(low)],
  ["map", (list) => lists.map(list, low), (list) => list.map(low)],
  ["filter", (list) => lists.filter(list, (item) => low(item)), (list) => list.filter((item) => low(item))],
  ["shift", (list) => lists.shift(list), (list) => list.shift()],
  ["sort", (list) => lists.sort(list, byRank), (list) => list.sort(byRank)],
  ["push", (list) => lists.push(list, ...list.slice(1)), (list) => list.push(...list.slice(1))],
  ["push.apply", (list) => lists.pushAll(list, list.slice(1)), (list) => list.push(...list.slice(1))],
];

test.each(cases)("%s does what the browser's does", (_, ours, native) => {
  fc.assert(
    fc.property(fc.array(pair), (list) => {
      const [actual, expected] = [[...list], [...list]];
      expect(ours(actual)).toEqual(native(expected));
      expect(actual).toEqual(expected);
    }),
  );
});

test("rewrites method calls as function calls, including nested ones", () => {
  const code = `a.b.filter((one) => one.c.some(d)).map(e); f.shift(); g.push(1, 2); h.push.apply(i, j); k.slice(1);`;
  expect(ownLists(code).split("\n")[1]).toBe(
    "lists.map(lists.filter(a.b, (one) => lists.some(one.c, d)), e); lists.shift(f); lists.push(g, 1, 2); lists.pushAll(i, j); k.slice(1);",
  );
});

test("unsupported calls fail the build", () => {
  expect(() => ownLists("a?.push(1)")).toThrow("cannot be rewritten: a?.push(1)");
  expect(() => ownLists("a.concat(b)")).toThrow("unsupported array method in the widget: a.concat(b)");
});

test("optional chaining anywhere in the receiver fails the build", () => {
  for (const code of ["a?.some(b)", "a?.b.some(c)", "a?.b().c.map(d)"])
    expect(() => ownLists(code)).toThrow("cannot be rewritten");
});
