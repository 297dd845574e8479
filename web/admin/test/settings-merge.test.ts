import fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  type Change,
  clashes,
  differences,
  isEmpty,
  merged,
  same,
  without,
} from "../src/features/notifications/settings/merge.ts";
import type { Settings } from "../src/features/notifications/types.ts";

const base: Settings = {
  version: 7,
  enabled: true,
  business_name: "Harbor Plumbing",
  types: ["new_chat", "urgent_chat"],
  customer_reply_after_s: 30,
  unassigned_after_s: 300,
  urgent_words: { en: ["flood"], es: ["fuga"] },
  visitor_may_mark_urgent: true,
  daily_cap_segments: 200,
  price_per_segment: "0.0083",
  currency: "USD",
};

describe("concurrent settings edits", () => {
  it("merge when the fields differ", () => {
    const theirs = { ...base, version: 8, daily_cap_segments: 50 };
    const mine: Change = { enabled: false };
    expect(clashes(base, theirs, mine)).toEqual([]);
    expect(merged(theirs, mine)).toEqual({ ...theirs, enabled: false });
  });

  it("conflict when a field has different values", () => {
    const theirs = { ...base, version: 8, daily_cap_segments: 50, enabled: false };
    expect(clashes(base, theirs, { daily_cap_segments: 100, enabled: true })).toEqual([
      "daily_cap_segments",
      "enabled",
    ]);
  });

  it("don't conflict when the values match", () => {
    const theirs = { ...base, version: 8, urgent_words: { es: ["fuga"], en: ["flood", "gas"] } };
    expect(clashes(base, theirs, { urgent_words: { en: ["flood", "gas"], es: ["fuga"] } })).toEqual([]);
  });
});

describe("settings diff", () => {
  it("includes only changed fields", () => {
    expect(differences(base, { enabled: true, business_name: "Harbor" })).toEqual({
      business_name: "Harbor",
    });
    expect(isEmpty(differences(base, { ...base }))).toBe(true);
    expect(differences(base, { quiet_hours: null })).toEqual({});
  });
});

it("edits made during a save are kept, including cleared values", () => {
  const written: Change = { daily_cap_segments: 300, currency: "EUR" };
  const now: Change = { daily_cap_segments: 400, currency: "EUR", price_per_segment: null };
  expect(without(now, written)).toEqual({ daily_cap_segments: 400, price_per_segment: null });
  expect(without(written, written)).toEqual({});
});

it("equality ignores key order and treats missing as null", () => {
  fc.assert(
    fc.property(fc.dictionary(fc.string(), fc.jsonValue()), (value) => {
      const turned = Object.fromEntries(Object.entries(value).reverse());
      expect(same(value, turned)).toBe(true);
      expect(same(value, { ...turned, absent: null })).toBe(true);
    }),
  );
  expect(same(["a", "b"], ["b", "a"])).toBe(false);
});
