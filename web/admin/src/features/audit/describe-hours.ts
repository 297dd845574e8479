/** Describes changes to business hours and quiet hours, grouping days that changed the same way. */

import { zoneName } from "../../time/zones.ts";
import { DAYS, type Day } from "../business/hours.ts";
import { type ChangeFormatter, diffFields, diffList, diffValue, settingLabel } from "./diff.ts";
import {
  asArray,
  asRecord,
  capitalize,
  formatDate,
  formatList,
  formatTime,
  isBlank,
} from "./format-values.ts";
import { phrase } from "./sentence.ts";

interface HoursLabels {
  label: string;
  /** Shown for a day with no time slots. */
  empty: string;
  /** Shown when there's no schedule. */
  absent: string;
}

export const diffTimeZone = diffValue("Time zone", (zone) => zoneName(String(zone)));

export function diffHours({ label, empty, absent }: HoursLabels): ChangeFormatter {
  const diffWhole = diffValue(label, (all) => formatWeek(asRecord(all).weekly) || empty, absent);
  const weekly: ChangeFormatter = ({ from, to, owner }) =>
    groupDays((day) => {
      const before = formatSlots(from, day) || empty;
      const after = formatSlots(to, day) || empty;
      return before === after ? "" : `from ${before} to ${after}`;
    }).map(([days, description]) => phrase`changed ${settingLabel(label, owner)} on ${days} ${description}`);
  const diffByField = diffFields({
    weekly,
    time_zone: diffTimeZone,
    holidays: diffList("Holidays", formatDate),
  });
  return (change) => (isBlank(change.from) || isBlank(change.to) ? diffWhole : diffByField)(change);
}

function formatSlots(weekly: unknown, day: Day): string {
  const slots = asArray(asRecord(weekly)[day]).map(asRecord);
  const ranges = slots.map(({ from, to }) =>
    from === "00:00" && to === "24:00" ? "all day" : `${formatTime(from)}–${formatTime(to)}`,
  );
  return formatList(ranges);
}

function formatWeek(weekly: unknown): string {
  return groupDays((day) => formatSlots(weekly, day))
    .map((pair) => pair.join(" "))
    .join(", ");
}

/** Groups days with the same description into `[days, description]` pairs. */
function groupDays(describe: (day: Day) => string): readonly (readonly [string, string])[] {
  const all = [...new Set(DAYS.map(describe))].filter((text) => text !== "");
  return all.map((text) => [formatDays(DAYS.filter((day) => describe(day) === text)), text]);
}

function formatDays(days: readonly Day[]): string {
  const names = days.map(capitalize);
  const isConsecutive = days.length > 2 && DAYS.join().includes(days.join());
  return isConsecutive ? `${names[0]} to ${names.at(-1)}` : formatList(names);
}
