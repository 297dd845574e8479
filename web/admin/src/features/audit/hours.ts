/** Describes changes to business hours and quiet hours, grouping days that changed the same way. */
import { DAYS, type Day } from "../business/hours.ts";
import { zoneName } from "../business/time-zones.ts";
import { called, list, parts, type Teller, value } from "./differences.ts";
import { say } from "./sentence.ts";
import { capital, clock, date, fieldsOf, isNothing, itemsOf, listed } from "./values.ts";

interface Words {
  label: string;
  /** Shown for a day with no time slots. */
  empty: string;
  /** Shown when there's no schedule. */
  absent: string;
}

export const timeZone = value("Time zone", (zone) => zoneName(String(zone)));

export function hours({ label, empty, absent }: Words): Teller {
  const whole = value(label, (all) => week(fieldsOf(all).weekly) || empty, absent);
  const weekly: Teller = ({ from, to, of }) =>
    alike((day) => {
      const [was, is] = [times(from, day) || empty, times(to, day) || empty];
      return was === is ? "" : `from ${was} to ${is}`;
    }).map(([days, how]) => say`changed ${called(label, of)} on ${days} ${how}`);
  const inParts = parts({ weekly, time_zone: timeZone, holidays: list("Holidays", date) });
  return (change) => (isNothing(change.from) || isNothing(change.to) ? whole : inParts)(change);
}

function times(weekly: unknown, day: Day): string {
  const slots = itemsOf(fieldsOf(weekly)[day]).map(fieldsOf);
  const read = slots.map(({ from, to }) =>
    from === "00:00" && to === "24:00" ? "all day" : `${clock(from)}–${clock(to)}`,
  );
  return listed(read);
}

function week(weekly: unknown): string {
  return alike((day) => times(weekly, day))
    .map((pair) => pair.join(" "))
    .join(", ");
}

/** Groups days with the same description into `[days, description]` pairs. */
function alike(about: (day: Day) => string): readonly (readonly [string, string])[] {
  const all = [...new Set(DAYS.map(about))].filter((words) => words !== "");
  return all.map((words) => [daysNamed(DAYS.filter((day) => about(day) === words)), words]);
}

function daysNamed(days: readonly Day[]): string {
  const names = days.map(capital);
  const isRun = days.length > 2 && DAYS.join().includes(days.join());
  return isRun ? `${names[0]} to ${names.at(-1)}` : listed(names);
}
