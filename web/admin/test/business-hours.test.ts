import { describe, expect, test } from "vitest";
import {
  defaultHours,
  fromWire,
  type Hours,
  isOvernight,
  nextSlot,
  type Slot,
  toWire,
  validateHours,
} from "../src/features/business/hours.ts";

const hours = (monday: readonly Slot[]): Hours => {
  const { week, ...rest } = defaultHours("Europe/Berlin");
  return { ...rest, week: { ...week, monday } };
};
const errorsFor = (monday: readonly Slot[]) => Object.fromEntries(validateHours(hours(monday)));

test("round-trips the wire format", () => {
  const wire = {
    time_zone: "America/New_York",
    weekly: {
      monday: [
        { from: "08:00", to: "12:30" },
        { from: "14:00", to: "18:00" },
      ],
      friday: [{ from: "22:00", to: "02:00" }],
      sunday: [{ from: "00:00", to: "24:00" }],
    },
    holidays: ["2026-12-25", "2027-01-01"],
  };
  expect(toWire(fromWire(wire))).toEqual(wire);
});

test("represents 24:00 as midnight while editing", () => {
  const parsed = fromWire({ time_zone: "UTC", weekly: { monday: [{ from: "18:00", to: "24:00" }] } });
  expect(parsed.week.monday).toEqual([{ from: "18:00", to: "00:00" }]);
  expect(isOvernight({ from: "18:00", to: "00:00" })).toBe(false);
  expect(isOvernight({ from: "22:00", to: "02:00" })).toBe(true);
});

test("sorts time slots on save", () => {
  const { weekly } = toWire(
    hours([
      { from: "14:00", to: "18:00" },
      { from: "08:00", to: "12:00" },
    ]),
  );
  expect(weekly.monday?.map(({ from }) => from)).toEqual(["08:00", "14:00"]);
});

describe("validation", () => {
  test.each([
    [
      "a time is missing",
      [{ from: "", to: "18:00" }],
      { "monday.0": expect.stringContaining("an opening and a closing time") },
    ],
    [
      "it is over at once",
      [{ from: "09:00", to: "09:00" }],
      { "monday.0": expect.stringContaining("All day") },
    ],
    [
      "two overlap",
      [
        { from: "08:00", to: "12:00" },
        { from: "11:00", to: "13:00" },
      ],
      { "monday.1": expect.stringContaining("hours overlap") },
    ],
    [
      "one lies in the night of the other",
      [
        { from: "20:00", to: "02:00" },
        { from: "23:00", to: "00:00" },
      ],
      { "monday.1": expect.stringContaining("hours overlap") },
    ],
    [
      "they touch",
      [
        { from: "08:00", to: "12:00" },
        { from: "12:00", to: "18:00" },
      ],
      {},
    ],
    ["it is the whole day", [{ from: "00:00", to: "00:00" }], {}],
  ])("%s", (_, slots, expected) => expect(errorsFor(slots)).toEqual(expected));

  test("rejects a week with no open hours", () => {
    const { week, ...rest } = defaultHours("UTC");
    const closed = Object.fromEntries(Object.keys(week).map((day) => [day, []])) as unknown as Hours["week"];
    expect([...validateHours({ ...rest, week: closed }).keys()]).toEqual(["week"]);
  });
});

test("new slot starts after the last one and ends by midnight", () => {
  expect(nextSlot([])).toEqual({ from: "09:00", to: "17:00" });
  expect(nextSlot([{ from: "08:00", to: "12:00" }])).toEqual({ from: "13:00", to: "16:00" });
  expect(nextSlot([{ from: "20:00", to: "23:30" }])).toEqual({ from: "23:00", to: "00:00" });
});
