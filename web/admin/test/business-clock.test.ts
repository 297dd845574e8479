import { expect, test } from "vitest";
import { BusinessClock } from "../src/time/business-clock.ts";

test.each([
  ["America/New_York", "2026-12-28T08:00", "2026-12-28T13:00Z"],
  ["America/New_York", "2027-03-14T08:00", "2027-03-14T12:00Z"],
  ["Pacific/Auckland", "2026-12-28T00:00", "2026-12-27T11:00Z"],
  [null, "2026-12-28T08:00", "2026-12-28T08:00Z"],
  // A skipped time moves forward by the length of the gap.
  ["America/New_York", "2027-03-14T02:30", "2027-03-14T07:30Z"],
  ["America/Santiago", "2026-09-06T00:00", "2026-09-06T04:00Z"],
  ["Australia/Lord_Howe", "2026-10-04T02:15", "2026-10-03T15:45Z"],
  // A repeated time means its first occurrence.
  ["America/New_York", "2026-11-01T01:30", "2026-11-01T05:30Z"],
  ["Europe/Berlin", "2026-10-25T02:30", "2026-10-25T00:30Z"],
])("converts %s local time %s to %s", (zone, wall, instant) => {
  expect(new BusinessClock(zone).toInstant(wall)).toBe(Date.parse(instant));
});

test.each(["", "T00:00", "2026-12-28T", "0002-12-28T08:00", "20261-12-28T08:00"])(
  "returns NaN for incomplete input %j",
  (wall) => {
    expect(new BusinessClock("Europe/Berlin").toInstant(wall)).toBeNaN();
  },
);

test.each([
  ["2027-03-14T06:59:59.999Z", "2027-03-14T01:59"],
  ["2027-03-14T07:00Z", "2027-03-14T03:00"],
  ["2026-11-01T05:30Z", "2026-11-01T01:30"],
  ["2026-11-01T06:30Z", "2026-11-01T01:30"],
])("converts %s to New York time %s around a DST change", (instant, wall) => {
  expect(new BusinessClock("America/New_York").toWallTime(instant)).toBe(wall);
});
