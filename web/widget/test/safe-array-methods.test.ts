import * as fc from "fast-check";
import { expect, test } from "vitest";
import { rewriteArrayCalls } from "../build/rewrite-array-calls.ts";
import * as arrays from "../build/safe-array-methods.ts";

type Pair = { rank: number; name: string };

const pair = fc.record({ rank: fc.integer({ min: 0, max: 3 }), name: fc.string() });
const low = ({ rank }: Pair, index = 0) => rank + index < 2;
const byRank = (item: Pair, other: Pair) => item.rank - other.rank;

/** Each helper paired with its native method, to compare return values and mutations. */
const cases: [string, (list: Pair[]) => unknown, (list: Pair[]) => unknown][] = [
  ["some", (list) => arrays.some(list, low), (list) => list.some(low)],
  ["map", (list) => arrays.map(list, low), (list) => list.map(low)],
  ["filter", (list) => arrays.filter(list, (item) => low(item)), (list) => list.filter((item) => low(item))],
  ["shift", (list) => arrays.shift(list), (list) => list.shift()],
  ["sort", (list) => arrays.sort(list, byRank), (list) => list.sort(byRank)],
  ["push", (list) => arrays.push(list, ...list.slice(1)), (list) => list.push(...list.slice(1))],
  ["push.apply", (list) => arrays.pushAll(list, list.slice(1)), (list) => list.push(...list.slice(1))],
];

test.each(cases)("%s matches the native method", (_, ours, native) => {
  fc.assert(
    fc.property(fc.array(pair), (list) => {
      const actual = [...list];
      const expected = [...list];
      expect(ours(actual)).toEqual(native(expected));
      expect(actual).toEqual(expected);
    }),
  );
});

test("rewrites method calls as function calls, including nested ones", () => {
  const code = `a.b.filter((one) => one.c.some(d)).map(e); f.shift(); g.push(1, 2); h.push.apply(i, j); k.slice(1);`;
  expect(rewriteArrayCalls(code).split("\n")[1]).toBe(
    "arrays.map(arrays.filter(a.b, (one) => arrays.some(one.c, d)), e); arrays.shift(f); arrays.push(g, 1, 2); arrays.pushAll(i, j); k.slice(1);",
  );
});

test("unsupported calls fail the build", () => {
  expect(() => rewriteArrayCalls("a?.push(1)")).toThrow("cannot be rewritten: a?.push(1)");
  expect(() => rewriteArrayCalls("a.concat(b)")).toThrow(
    "unsupported array method in the widget: a.concat(b)",
  );
});

test("optional chaining anywhere in the receiver fails the build", () => {
  for (const code of ["a?.some(b)", "a?.b.some(c)", "a?.b().c.map(d)"]) {
    expect(() => rewriteArrayCalls(code)).toThrow("cannot be rewritten");
  }
});
