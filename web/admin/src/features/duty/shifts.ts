/** What follows from the shifts and absences that the server gives. Pure. */
import type { Schemas } from "@deskbell/api-client/admin";
import { dateAfter } from "../business/holidays.ts";
import type { CompanyClock } from "./clock.ts";

export type Shift = Schemas["Shift"];
export type Absence = Schemas["Absence"];
export type Group = Schemas["Group"];
export type Named = Schemas["NamedRecipient"];

export interface OnDuty {
  shift: Shift;
  /** When somebody else follows; `undefined` if that is not in sight. */
  until: string | undefined;
}

export function shiftsOf(shifts: readonly Shift[], group: Group, now: number): Shift[] {
  return shifts.filter(({ group_id, until }) => group_id === group.id && Date.parse(until) > now);
}

/** Who stands in for a colleague and then has their own turn is on duty through both. */
export function onDuty(shifts: readonly Shift[], group: Group, now: number): OnDuty | undefined {
  const [shift, ...later] = shiftsOf(shifts, group, now);
  return shift && { shift, until: later.find((next) => next.recipient?.id !== shift.recipient?.id)?.from };
}

/** Whoever is away on a day is away in its night too: until their turns change, if they do so in the morning. */
export function backAt(
  lastDay: string,
  whose: string,
  groups: readonly Group[],
  clock: CompanyClock,
): number {
  if (Number.isNaN(clock.instant(`${lastDay}T00:00`))) return Number.NaN;
  const changes = groups.flatMap(({ members, turns }) =>
    turns && members.includes(whose) ? [turns.at] : [],
  );
  const morning = changes.filter((at) => at < "12:00").sort();
  return clock.instant(`${dateAfter(lastDay, 1)}T${morning.at(-1) ?? "00:00"}`);
}

/** The second half of a swap: the stand-in's next own turn that the other is there for. */
export function inReturn(
  { absence, shifts: changed }: Schemas["AbsenceAdded"],
  { shifts, absences }: Schemas["Duty"],
  now: number,
): Shift | undefined {
  const { recipient, instead } = absence;
  const given = changed.find((shift) => instead && shift.recipient?.id === instead.id);
  const overlap = (one: Shift, other: Absence) =>
    Date.parse(one.from) < Date.parse(other.until) && Date.parse(other.from) < Date.parse(one.until);
  // The first has begun, and the last is cut off.
  return shifts
    .filter(({ group_id, until }) => group_id === given?.group_id && Date.parse(until) > now)
    .slice(1, -1)
    .filter((shift) => shift.recipient?.id === instead?.id && !shift.in_place_of)
    .find((shift) => !absences.some((away) => away.recipient.id === recipient.id && overlap(shift, away)));
}

/** The first shift begins at the server's now, which may be ahead of the browser's. */
export function hasBegun(
  { from }: Shift | Absence,
  known: { shifts: readonly Shift[]; now: number },
): boolean {
  return Date.parse(from) <= Math.max(known.now, Date.parse(known.shifts[0]?.from ?? "") || 0);
}
