/** Formats shifts for display. */
import { DAY_MS } from "./clock.ts";
import { type Absence, changedShifts, hasBegun, type Shift } from "./shifts.ts";
import type { Known } from "./use-duty.ts";

export const READ_MS = 20_000;
const NAMED_MAX = 3;

/** Includes the time only if it differs from the usual handoff time or the shift is shorter than a day. */
export function spanOf(shift: Shift, known: Known): string {
  const { clock, shifts, groups, now } = known;
  const { from, until, group_id } = shift;
  const turns = groups.find(({ id }) => id === group_id)?.turns;
  const isDaily = turns?.every === "day";
  const isNow = hasBegun(shift, known);
  const start = isNow ? now : Date.parse(from);
  const length = Date.parse(until) - start;
  const isUsual = (at: string) => clock.wall(at).endsWith(`T${turns?.at}`);
  const isOneDay = !isNow && isUsual(from) && isUsual(until) && length < 1.5 * DAY_MS;
  const isShort = !isOneDay && length < DAY_MS;
  const edge = (at: string) =>
    `${isDaily ? `${clock.weekday(at, "short")} ` : ""}${clock.day(at)}${isUsual(at) && !isShort ? "" : `, ${clock.time(at)}`}`;
  const begins = isNow ? "Now" : edge(from);
  // The loaded schedule ends here, so the real end is unknown.
  if (until === shifts.at(-1)?.until) return isNow ? "From now on" : `From ${begins}`;
  if (isDaily && isOneDay) return begins;
  return `${begins} – ${isShort && clock.day(start) === clock.day(until) ? clock.time(until) : edge(until)}`;
}

/** Explains why no one can be reached during a shift, and who's notified instead. */
export function gapIn({ recipient, from }: Shift, { people, absences, now }: Known): string | undefined {
  const reached = people.filter((one) => one.verified && !one.disabled_reason && !one.texts_fail);
  if (reached.some(({ id }) => id === recipient?.id)) return undefined;
  if (reached.length === 0) return "no one can be texted";
  const at = Math.max(now, Date.parse(from));
  const away = absences.filter((one) => Date.parse(one.from) <= at && at < Date.parse(one.until));
  const hasOwner = reached.some(
    ({ id, role }) => role === "owner" && !away.some((one) => one.recipient.id === id),
  );
  return `${recipient ? "can't receive texts" : "all members are away"}, so ${hasOwner ? "the owner" : "everyone"} is notified`;
}

/** `shifts` are the group's changed shifts. The user's own time off may cut the coverage short. */
export function takenOver(
  shifts: readonly Shift[],
  { own, clock, now }: Known,
): { title: string; text: string } {
  const other = shifts.findIndex(({ recipient }) => recipient?.id !== own?.id);
  const rest = other < 0 ? [] : shifts.slice(other);
  const until = shifts[shifts.length - rest.length - 1]?.until;
  const then = rest.map(({ recipient, until }) => {
    const who = recipient?.id === own?.id ? "you" : (recipient?.name ?? "no one");
    return `${who} until ${clock.coming(until, now)}`;
  });
  return {
    title: until ? `You're covering until ${clock.coming(until, now)}` : "You're not on call right now",
    text:
      rest.length > 0
        ? `You have time off${until ? " after that" : ""}. On call: ${then.join(", then ")}.`
        : "",
  };
}

/** `schedule` is the state before the removal, and `shifts` the state after. */
export function afterRemoval({ recipient, instead }: Absence, known: Known, shifts: Shift[]): string {
  const { absences, groups, clock, now } = known;
  const changed = changedShifts(known.shifts, shifts);
  const named = changed.slice(0, NAMED_MAX).map((shift) => {
    const group = groups.length > 1 ? `${groups.find(({ id }) => id === shift.group_id)?.name}, ` : "";
    return `${shift.recipient?.name ?? "no one"} (${group}${spanOf(shift, { ...known, shifts })})`;
  });
  const more = changed.length > NAMED_MAX ? ` and ${changed.length - NAMED_MAX} more` : "";
  const turns = changed.length > 0 ? `On call: ${named.join(", ")}${more}.` : "No shifts changed.";
  const half = absences.find(
    (other) =>
      other.recipient.id === instead?.id &&
      other.instead?.id === recipient.id &&
      Date.parse(other.until) > now,
  );
  if (!half) return turns;
  return `${turns} The other half of the swap still applies: ${recipient.name} is covering for ${half.recipient.name} until ${clock.exactly(half.until)}.`;
}
