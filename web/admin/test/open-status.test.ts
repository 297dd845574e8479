import { addDays } from "@deskbell/core/time/calendar.ts";
import { expect, test, vi } from "vitest";
import { defaultHours, type Hours } from "../src/features/business/hours.ts";
import { formatOpenStatus, getOpenStatus } from "../src/features/business/open-status.ts";

const plain = (time: string) => time;
/** Weekdays 9:00 AM to 5:00 PM, plus Friday night until 2:00 AM, in New York (UTC-5 in winter). */
const usual = defaultHours("America/New_York");
const hours: Hours = {
  ...usual,
  week: { ...usual.week, friday: [...usual.week.friday, { from: "22:00", to: "02:00" }] },
};
const statusAt = (at: string, schedule: Hours = hours) =>
  formatOpenStatus(getOpenStatus(schedule, new Date(at)), plain);

test.each([
  ["during the day", "2026-11-23T15:00:00Z", "Open until 17:00"],
  ["at the minute it opens", "2026-11-23T14:00:00Z", "Open until 17:00"],
  ["at the minute it closes", "2026-11-23T22:00:00Z", "Closed now. Opens tomorrow at 09:00"],
  ["before it opens", "2026-11-23T13:59:00Z", "Closed now. Opens today at 09:00"],
  ["in the night that began the day before", "2026-11-28T06:30:00Z", "Open until 02:00"],
  ["over the weekend", "2026-11-28T12:00:00Z", "Closed now. Opens Monday at 09:00"],
])("%s", (_, at, expected) => expect(statusAt(at)).toBe(expected));

test("stays closed on holidays", () => {
  const closed = { ...hours, holidays: ["2026-11-23", "2026-11-24"] };
  expect(statusAt("2026-11-23T15:00:00Z", closed)).toBe("Closed now. Opens Wednesday at 09:00");
});

test("shows the date when reopening is a week or more away", () => {
  vi.stubGlobal("navigator", { language: "en-GB" });
  const closed = { ...usual, holidays: Array.from({ length: 9 }, (_, day) => addDays("2026-12-28", day)) };
  expect(statusAt("2026-12-30T15:00:00Z", closed)).toBe("Closed now. Opens 6 January at 09:00");
  expect(statusAt("2026-12-31T15:00:00Z", closed)).toBe("Closed now. Opens Wednesday at 09:00");
});

test("merges adjacent time slots", () => {
  const all = { ...usual, week: { ...usual.week, monday: [{ from: "09:00", to: "00:00" }] } };
  const tuesday = { ...all, week: { ...all.week, tuesday: [{ from: "00:00", to: "11:00" }] } };
  expect(statusAt("2026-11-23T15:00:00Z", tuesday)).toBe("Open until tomorrow at 11:00");
});

test("shows no closing time when always open", () => {
  const day = [{ from: "00:00", to: "00:00" }];
  const week = Object.fromEntries(
    Object.keys(usual.week).map((name) => [name, day]),
  ) as unknown as Hours["week"];
  expect(statusAt("2026-11-23T15:00:00Z", { ...usual, week })).toBe("Open 24/7");
});
