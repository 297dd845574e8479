import { expect, test } from "vitest";
import { BusinessClock } from "../src/features/on-call/business-clock.ts";

test.each([
  ["America/New_York", "2026-12-28T08:00", "2026-12-28T13:00Z"],
  ["America/New_York", "2027-03-14T08:00", "2027-03-14T12:00Z"],
  ["America/New_York", "2027-03-14T02:30", "2027-03-14T07:30Z"],
  ["Europe/Berlin", "2026-10-25T02:30", "2026-10-25T00:30Z"],
  ["Pacific/Auckland", "2026-12-28T00:00", "2026-12-27T11:00Z"],
  [null, "2026-12-28T08:00", "2026-12-28T08:00Z"],
])("converts %s local time %s to %s", (zone, wall, instant) => {
  expect(new BusinessClock(zone).toInstant(wall)).toBe(Date.parse(instant));
});

test.each([
  "",
  "T00:00",
  "0002-12-28T08:00",
  "20261-12-28T08:00",
])("returns NaN for incomplete input %j", (wall) => {
  expect(new BusinessClock("Europe/Berlin").toInstant(wall)).toBeNaN();
});
