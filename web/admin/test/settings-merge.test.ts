import fc from "fast-check";
import { describe, expect, it } from "vitest";
import {
  applyPatch,
  diffSettings,
  findConflicts,
  isEmpty,
  isEqual,
  type SettingsPatch,
  subtractPatch,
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
    const mine: SettingsPatch = { enabled: false };
    expect(findConflicts(base, theirs, mine)).toEqual([]);
    expect(applyPatch(theirs, mine)).toEqual({ ...theirs, enabled: false });
  });

  it("conflict when a field has different values", () => {
    const theirs = { ...base, version: 8, daily_cap_segments: 50, enabled: false };
    expect(findConflicts(base, theirs, { daily_cap_segments: 100, enabled: true })).toEqual([
      "daily_cap_segments",
      "enabled",
    ]);
  });

  it("don't conflict when the values match", () => {
    const theirs = { ...base, version: 8, urgent_words: { es: ["fuga"], en: ["flood", "gas"] } };
    expect(findConflicts(base, theirs, { urgent_words: { en: ["flood", "gas"], es: ["fuga"] } })).toEqual([]);
  });
});

describe("settings diff", () => {
  it("includes only changed fields", () => {
    expect(diffSettings(base, { enabled: true, business_name: "Harbor" })).toEqual({
      business_name: "Harbor",
    });
    expect(isEmpty(diffSettings(base, { ...base }))).toBe(true);
    expect(diffSettings(base, { quiet_hours: null })).toEqual({});
  });
});

it("edits made during a save are kept, including cleared values", () => {
  const saved: SettingsPatch = { daily_cap_segments: 300, currency: "EUR" };
  const draft: SettingsPatch = { daily_cap_segments: 400, currency: "EUR", price_per_segment: null };
  expect(subtractPatch(draft, saved)).toEqual({ daily_cap_segments: 400, price_per_segment: null });
  expect(subtractPatch(saved, saved)).toEqual({});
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
