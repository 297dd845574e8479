/** Formats shifts for display. */
import { DAY_MS } from "@deskbell/core/time/calendar.ts";
import {
  changedShifts,
  findOffice,
  type Group,
  hasStarted,
  isAway,
  type Shift,
  type TimeOff,
} from "./shifts.ts";
import type { OnCallSchedule } from "./use-schedule.ts";

export const SHIFT_TOAST_MS = 20_000;
const MAX_LISTED_SHIFTS = 3;

/** When shifts change, and who's notified instead during business hours. */
export function describeRotation(group: Group, schedule: OnCallSchedule): string {
  const { turns, members } = group;
  const { clock } = schedule;
  const sentences: string[] = [];

  if (turns && members.length > 1) {
    const first = clock.toInstant(`${turns.since}T${turns.at}`);
    const day = turns.every === "day" ? "day" : clock.formatWeekday(first);
    sentences.push(`Shifts change every ${day} at ${clock.formatTime(first)}.`);
  }
  return [...sentences, describeOffice(group, schedule)].join(" ").trim();
}

/** Empty unless the group has an office. */
export function describeOffice(group: Group, schedule: OnCallSchedule): string {
  const { recipients, absences, hasBusinessHours, now } = schedule;
  const office = (group.business_hours_members ?? []).flatMap(
    (id) => recipients.find((person) => person.id === id) ?? [],
  );
  if (!hasBusinessHours || office.length === 0) {
    return "";
  }

  const names = new Intl.ListFormat("en-US").format(office.map(({ name }) => name));
  const current = absences.filter(
    (timeOff) => hasStarted(timeOff, schedule) && Date.parse(timeOff.until) > now,
  );
  const covers = current
    .filter(({ recipient }) => group.business_hours_members?.includes(recipient.id))
    .map((timeOff) => `${timeOff.recipient.name} is away, so ${describeOfficeCover(timeOff, schedule)}.`);
  return [`During business hours, chats go to ${names} instead.`, ...new Set(covers)].join(" ");
}

/** Who gets an office member's chats during their time off, as a clause. Empty for anyone else's time off. */
export function describeOfficeCover(timeOff: TimeOff, schedule: OnCallSchedule): string {
  const { recipient, instead } = timeOff;
  const office = findOffice(recipient.id, schedule);
  if (!office) {
    return "";
  }
  if (instead) {
    return `${instead.name} gets chats during business hours`;
  }

  const hasColleague = office.some((id) => id !== recipient.id && !isAway(id, timeOff, schedule.absences));
  return `${hasColleague ? "the rest of the office" : "the person on call"} gets chats during business hours`;
}

/** Includes the time only if it differs from the usual handoff time or the shift is shorter than a day. */
export function formatShiftRange(shift: Shift, schedule: OnCallSchedule): string {
  const { clock, shifts, groups, now } = schedule;
  const { from, until, group_id } = shift;
  const rotation = groups.find(({ id }) => id === group_id)?.turns;
  const isDaily = rotation?.every === "day";

  const isNow = hasStarted(shift, schedule);
  const start = isNow ? now : Date.parse(from);
  const length = Date.parse(until) - start;
  const isHandoffTime = (at: string) => clock.toWallTime(at).endsWith(`T${rotation?.at}`);
  const isOneDay = !isNow && isHandoffTime(from) && isHandoffTime(until) && length < 1.5 * DAY_MS;
  const isShort = !isOneDay && length < DAY_MS;

  const formatBoundary = (at: string) => {
    const day = isDaily ? `${clock.formatWeekday(at, "short")} ${clock.formatDay(at)}` : clock.formatDay(at);
    const showsTime = !isHandoffTime(at) || isShort;
    return showsTime ? `${day}, ${clock.formatTime(at)}` : day;
  };
  const startLabel = isNow ? "Now" : formatBoundary(from);

  // The loaded schedule ends here, so the real end is unknown.
  if (until === shifts.at(-1)?.until) {
    return isNow ? "From now on" : `From ${startLabel}`;
  }
  if (isDaily && isOneDay) {
    return startLabel;
  }

  const endsSameDay = isShort && clock.formatDay(start) === clock.formatDay(until);
  const endLabel = endsSameDay ? clock.formatTime(until) : formatBoundary(until);
  return `${startLabel} – ${endLabel}`;
}

/** Explains why no one can be reached during a shift, and who's notified instead. */
export function describeCoverageGap(
  { recipient, from }: Shift,
  { recipients, absences, now }: OnCallSchedule,
): string | undefined {
  const reachable = recipients.filter((item) => item.verified && !item.disabled_reason && !item.texts_fail);
  if (reachable.some(({ id }) => id === recipient?.id)) {
    return undefined;
  }
  if (reachable.length === 0) {
    return "no one can be texted";
  }

  const at = Math.max(now, Date.parse(from));
  const away = absences.filter((item) => Date.parse(item.from) <= at && at < Date.parse(item.until));
  const hasOwner = reachable.some(
    ({ id, role }) => role === "owner" && !away.some((item) => item.recipient.id === id),
  );

  const reason = recipient ? "can't receive texts" : "all members are away";
  const fallback = hasOwner ? "the owner" : "everyone";
  return `${reason}, so ${fallback} is notified`;
}

/** `shifts` are the group's changed shifts. The user's own time off may cut the coverage short. */
export function describeCover(
  shifts: readonly Shift[],
  { ownRecipient, clock, now }: OnCallSchedule,
): { title: string; text: string } {
  const other = shifts.findIndex(({ recipient }) => recipient?.id !== ownRecipient?.id);
  const rest = other < 0 ? [] : shifts.slice(other);
  const until = shifts[shifts.length - rest.length - 1]?.until;

  const then = rest.map(({ recipient, until }) => {
    const who = recipient?.id === ownRecipient?.id ? "you" : (recipient?.name ?? "no one");
    return `${who} until ${clock.formatUpcoming(until, now)}`;
  });

  const title = until
    ? `You're covering until ${clock.formatUpcoming(until, now)}`
    : "You're not on call right now";
  if (rest.length === 0) {
    return { title, text: "" };
  }
  const timeOff = until ? "You have time off after that" : "You have time off";
  return { title, text: `${timeOff}. On call: ${then.join(", then ")}.` };
}

/** `schedule` is the state before the removal, and `shifts` the state after. */
export function describeTimeOffRemoval(
  { recipient, instead }: TimeOff,
  schedule: OnCallSchedule,
  shifts: Shift[],
): string {
  const { absences, groups, clock, now } = schedule;
  const changed = changedShifts(schedule.shifts, shifts);

  const labels = changed.slice(0, MAX_LISTED_SHIFTS).map((shift) => {
    const group = groups.length > 1 ? `${groups.find(({ id }) => id === shift.group_id)?.name}, ` : "";
    return `${shift.recipient?.name ?? "no one"} (${group}${formatShiftRange(shift, { ...schedule, shifts })})`;
  });
  const more = changed.length > MAX_LISTED_SHIFTS ? ` and ${changed.length - MAX_LISTED_SHIFTS} more` : "";
  const unchanged = findOffice(recipient.id, schedule)
    ? `${recipient.name} gets chats during business hours again.`
    : "No shifts changed.";
  const summary = changed.length > 0 ? `On call: ${labels.join(", ")}${more}.` : unchanged;

  const counterpart = absences.find(
    (other) =>
      other.recipient.id === instead?.id &&
      other.instead?.id === recipient.id &&
      Date.parse(other.until) > now,
  );
  if (!counterpart) {
    return summary;
  }
  return `${summary} The other half of the swap still applies: ${recipient.name} is covering for ${counterpart.recipient.name} until ${clock.formatDateTime(counterpart.until)}.`;
}
