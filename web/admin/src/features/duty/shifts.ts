/** Pure helpers for shifts and time off. */
import type { Schemas } from "@deskbell/api-client/admin";
import { dateAfter } from "../business/holidays.ts";
import { type CompanyClock, DAY_MS } from "./clock.ts";

export type Shift = Schemas["Shift"];
export type Absence = Schemas["Absence"];
export type Group = Schemas["Group"];
export type Named = Schemas["NamedRecipient"];

type Span = Pick<Shift, "from" | "until">;

/** Daylight saving time can shorten a shift by an hour. */
const HOUR_MS = 3_600_000;

export interface OnDuty {
  shift: Shift;
  /** When someone else takes over, or `undefined` if that's beyond the loaded schedule. */
  until: string | undefined;
}

export function shiftsOf(shifts: readonly Shift[], group: Group, now: number): Shift[] {
  return shifts.filter(({ group_id, until }) => group_id === group.id && Date.parse(until) > now);
}

/** Back-to-back shifts for the same person, such as a covered shift and their own, count as one. */
export function onDuty(shifts: readonly Shift[], group: Group, now: number): OnDuty | undefined {
  const [shift, ...later] = shiftsOf(shifts, group, now);
  return shift && { shift, until: later.find((next) => next.recipient?.id !== shift.recipient?.id)?.from };
}

export function overlap(one: Span, other: Span): boolean {
  return Date.parse(one.from) < Date.parse(other.until) && Date.parse(other.from) < Date.parse(one.until);
}

export function isAway(id: string, span: Span, absences: readonly Absence[]): boolean {
  return absences.some((away) => away.recipient.id === id && overlap(span, away));
}

/** A day off runs from one morning handoff to the next, or midnight to midnight if there's no morning handoff. */
export function edgesOf(
  day: string,
  whose: string,
  groups: readonly Group[],
  clock: CompanyClock,
): { from: number; until: number } {
  if (Number.isNaN(clock.instant(`${day}T00:00`))) return { from: Number.NaN, until: Number.NaN };
  const changes = groups.flatMap(({ members, turns }) =>
    turns && members.includes(whose) ? [turns.at] : [],
  );
  const morning = changes.filter((at) => at < "12:00").sort();
  const begins = (date: string) => clock.instant(`${date}T${morning.at(-1) ?? "00:00"}`);
  return { from: begins(day), until: begins(dateAfter(day, 1)) };
}

/** Finds the substitute's next shift that the absent person can cover in return. Only full shifts are swapped. */
export function inReturn(
  { absence, shifts: changed }: Schemas["AbsenceAdded"],
  { shifts, absences, groups }: Schemas["Duty"] & { groups: readonly Group[] },
  now: number,
): Shift | undefined {
  const { recipient, instead } = absence;
  const isWhole = ({ group_id, from, until }: Shift) => {
    const days = groups.find(({ id }) => id === group_id)?.turns?.every === "day" ? 1 : 7;
    return Date.parse(until) - Date.parse(from) >= days * DAY_MS - HOUR_MS;
  };
  const given = changed.find((shift) => instead && shift.recipient?.id === instead.id && isWhole(shift));
  // The first shift has already started, and the last is truncated.
  return shifts
    .filter(({ group_id, until }) => group_id === given?.group_id && Date.parse(until) > now)
    .slice(1, -1)
    .filter((shift) => shift.recipient?.id === instead?.id && !shift.in_place_of && isWhole(shift))
    .find((shift) => !isAway(recipient.id, shift, absences));
}

/** Returns the shifts that were fully or partly assigned to someone else in `before`. */
export function changedShifts(before: readonly Shift[], after: readonly Shift[]): Shift[] {
  return after.filter((shift) =>
    before.some(
      (old) =>
        old.group_id === shift.group_id && old.recipient?.id !== shift.recipient?.id && overlap(old, shift),
    ),
  );
}

/** The first shift starts at the server's current time, which may be ahead of the browser's. */
export function hasBegun(
  { from }: Shift | Absence,
  known: { shifts: readonly Shift[]; now: number },
): boolean {
  return Date.parse(from) <= Math.max(known.now, Date.parse(known.shifts[0]?.from ?? "") || 0);
}
