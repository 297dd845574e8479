import * as fc from "fast-check";
import { describe, expect, it } from "vitest";
import { formatInputTime } from "../src/features/business/hours.ts";
import {
  DAYS,
  DEFAULT_SCHEDULE,
  formatQuietHours,
  scheduleFromWeekly,
  scheduleToWeekly,
  validateSchedule,
} from "../src/features/notifications/settings/quiet-schedule.ts";

const time = fc
  .tuple(fc.integer({ min: 0, max: 23 }), fc.integer({ min: 0, max: 59 }))
  .map(([hour, minute]) => `${String(hour).padStart(2, "0")}:${String(minute).padStart(2, "0")}`);

describe("uniform quiet hours", () => {
  it("round-trip through the weekly schedule", () => {
    fc.assert(
      fc.property(time, time, fc.subarray([...DAYS], { minLength: 1 }), (from, to, days) => {
        fc.pre(from !== to);
        expect(scheduleFromWeekly(scheduleToWeekly({ from, to, days }))).toEqual({ from, to, days });
      }),
    );
  });

  it("represent midnight as 24:00 in the API and 00:00 in the form", () => {
    const evenings = { from: "20:00", to: "00:00", days: ["monday"] } as const;
    expect(scheduleToWeekly(evenings)).toEqual({ monday: [{ from: "20:00", to: "24:00" }] });
    expect(scheduleFromWeekly({ monday: [{ from: "20:00", to: "24:00" }] })).toEqual(evenings);
  });

  it("are distinguished from irregular schedules", () => {
    expect(
      scheduleFromWeekly({
        monday: [{ from: "22:00", to: "07:00" }],
        tuesday: [{ from: "23:00", to: "07:00" }],
      }),
    ).toBeNull();
    expect(
      scheduleFromWeekly({
        monday: [
          { from: "12:00", to: "13:00" },
          { from: "22:00", to: "07:00" },
        ],
      }),
    ).toBeNull();
    expect(scheduleFromWeekly({ sunday: [{ from: "00:00", to: "24:00" }] })).toBeNull();
    expect(scheduleFromWeekly({})).toBeNull();
  });

  it("are summarized in one line", () => {
    const zone = "America/New_York";
    // The clock format depends on the machine's locale.
    const night = `${formatInputTime("22:00")} to ${formatInputTime("07:00")}`;
    expect(formatQuietHours({ time_zone: zone, weekly: scheduleToWeekly(DEFAULT_SCHEDULE) })).toBe(
      `${night}, every day, America/New York`,
    );
    const some = scheduleToWeekly({ ...DEFAULT_SCHEDULE, days: ["monday", "friday"] });
    expect(formatQuietHours({ time_zone: zone, weekly: some })).toBe(`${night}, Mon, Fri, America/New York`);
    const mixed = { ...some, sunday: [{ from: "12:00", to: "24:00" }] };
    expect(formatQuietHours({ time_zone: zone, weekly: mixed })).toBe(
      `Mon ${night}, Fri ${night}, Sun ${formatInputTime("12:00")} to ${formatInputTime("00:00")}, America/New York`,
    );
  });
});

it("validation reports missing times and days", () => {
  expect(validateSchedule(DEFAULT_SCHEDULE)).toEqual({});
  expect(validateSchedule({ ...DEFAULT_SCHEDULE, from: "" })).toHaveProperty("time");
  expect(validateSchedule({ ...DEFAULT_SCHEDULE, to: DEFAULT_SCHEDULE.from })).toHaveProperty("time");
  expect(validateSchedule({ ...DEFAULT_SCHEDULE, days: [] })).toHaveProperty("days");
});
