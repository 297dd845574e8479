import fc from "fast-check";
import { describe, expect, it } from "vitest";
import { fieldClock } from "../src/features/business/hours.ts";
import {
  DAYS,
  nightsOf,
  summary,
  USUAL,
  weeklyOf,
  wrong,
} from "../src/features/notifications/settings/nights.ts";

const time = fc
  .tuple(fc.integer({ min: 0, max: 23 }), fc.integer({ min: 0, max: 59 }))
  .map(([hour, minute]) => `${String(hour).padStart(2, "0")}:${String(minute).padStart(2, "0")}`);

describe("uniform quiet hours", () => {
  it("round-trip through the weekly schedule", () => {
    fc.assert(
      fc.property(time, time, fc.subarray([...DAYS], { minLength: 1 }), (from, to, days) => {
        fc.pre(from !== to);
        expect(nightsOf(weeklyOf({ from, to, days }))).toEqual({ from, to, days });
      }),
    );
  });

  it("represent midnight as 24:00 in the API and 00:00 in the form", () => {
    const evenings = { from: "20:00", to: "00:00", days: ["monday"] } as const;
    expect(weeklyOf(evenings)).toEqual({ monday: [{ from: "20:00", to: "24:00" }] });
    expect(nightsOf({ monday: [{ from: "20:00", to: "24:00" }] })).toEqual(evenings);
  });

  it("are distinguished from irregular schedules", () => {
    expect(
      nightsOf({ monday: [{ from: "22:00", to: "07:00" }], tuesday: [{ from: "23:00", to: "07:00" }] }),
    ).toBeNull();
    expect(
      nightsOf({
        monday: [
          { from: "12:00", to: "13:00" },
          { from: "22:00", to: "07:00" },
        ],
      }),
    ).toBeNull();
    expect(nightsOf({ sunday: [{ from: "00:00", to: "24:00" }] })).toBeNull();
    expect(nightsOf({})).toBeNull();
  });

  it("are summarized in one line", () => {
    const zone = "America/New_York";
    // The clock format depends on the machine's locale.
    const night = `${fieldClock("22:00")} to ${fieldClock("07:00")}`;
    expect(summary({ time_zone: zone, weekly: weeklyOf(USUAL) })).toBe(
      `${night}, every day, America/New York`,
    );
    const some = weeklyOf({ ...USUAL, days: ["monday", "friday"] });
    expect(summary({ time_zone: zone, weekly: some })).toBe(`${night}, Mon, Fri, America/New York`);
    const mixed = { ...some, sunday: [{ from: "12:00", to: "24:00" }] };
    expect(summary({ time_zone: zone, weekly: mixed })).toBe(
      `Mon ${night}, Fri ${night}, Sun ${fieldClock("12:00")} to ${fieldClock("00:00")}, America/New York`,
    );
  });
});

it("validation reports missing times and days", () => {
  expect(wrong(USUAL)).toEqual({});
  expect(wrong({ ...USUAL, from: "" })).toHaveProperty("time");
  expect(wrong({ ...USUAL, to: USUAL.from })).toHaveProperty("time");
  expect(wrong({ ...USUAL, days: [] })).toHaveProperty("days");
});
