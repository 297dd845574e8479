import * as fc from "fast-check";
import { expect, it } from "vitest";
import { changedFields, findConflicts, isEqual, rebaseEdit } from "../src/settings/merge.ts";

type Values = Record<string, unknown>;

it("a field conflicts only if both users changed it to different values", () => {
  const base = { differs: 1, matches: 1, mine: 1, theirs: 1 };
  const change = { differs: 2, matches: 2, mine: 2, theirs: 1 };
  expect(findConflicts({ base, change }, { differs: 3, matches: 2, mine: 1, theirs: 3 })).toEqual([
    "differs",
  ]);
});

it("an unchanged or still absent field isn't a change", () => {
  expect(
    changedFields<Values>({ base: { on: true, name: "A" }, change: { on: true, name: "B", hours: null } }),
  ).toEqual(["name"]);
});

it("edits made during a save are kept, including cleared values", () => {
  const sent = { cap: 300, currency: "eur", price: "1" };
  const edit = { base: sent, change: { cap: 400, currency: "eur", price: null } };
  expect(rebaseEdit<Values>(edit, { ...sent, currency: "EUR" }, "mine").change).toEqual({
    cap: 400,
    currency: "EUR",
    price: null,
  });
});

it("equality ignores key order and treats missing as null", () => {
  fc.assert(
    fc.property(fc.dictionary(fc.string(), fc.jsonValue()), (value) => {
      const reversed = Object.fromEntries(Object.entries(value).reverse());
      expect(isEqual(value, reversed)).toBe(true);
      expect(isEqual(value, { ...reversed, absent: null })).toBe(true);
    }),
  );
  expect(isEqual(["a", "b"], ["b", "a"])).toBe(false);
});
