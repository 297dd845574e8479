/** Whose turn it is in a group that is being edited, absences aside. `now` is a reading of the wall clock. */
import type { Group, Turns } from "./types.ts";
import { DAY_MS, dateOf, reading, weekdayOf } from "./wall-clock.ts";

const lengthOf = ({ every }: Turns) => (every === "week" ? 7 : 1) * DAY_MS;

/** The member's place in the order, and when their turn ends. */
export function turnAt(turns: Turns, count: number, now: number): { place: number; until: number } {
  // The time is empty while it is being typed.
  const first = reading(turns.since, turns.at || "00:00");
  const turn = Math.floor((now - first) / lengthOf(turns));
  return { place: ((turn % count) + count) % count, until: first + (turn + 1) * lengthOf(turns) };
}

/** Makes it this member's turn now. */
export function givenTo(group: Group, member: string | undefined, now: number): Group {
  const { turns, members } = group;
  const wanted = members.indexOf(member ?? "");
  if (!turns || wanted < 0) return group;
  const { place } = turnAt(turns, members.length, now);
  const since = dateOf(reading(turns.since) + (place - wanted) * lengthOf(turns));
  return { ...group, turns: { ...turns, since } };
}

/** No change takes the turn from whoever has it. If they leave the group, it goes to the next. */
export function changed(group: Group, change: Partial<Group>, now: number): Group {
  const next = { ...group, ...change };
  const place = group.turns ? turnAt(group.turns, group.members.length, now).place : 0;
  const inOrder = [...group.members.slice(place), ...group.members, ...next.members];
  return givenTo(
    next,
    inOrder.find((id) => next.members.includes(id)),
    now,
  );
}

export function onWeekday(turns: Turns, weekday: number): Turns {
  const since = reading(turns.since);
  return { ...turns, since: dateOf(since + (weekday - weekdayOf(since)) * DAY_MS) };
}

/** Weeks from Monday 08:00, and it is the first member's turn. */
export function takingTurns(group: Group, now: number): Group {
  return changed(group, { turns: onWeekday({ every: "week", since: dateOf(now), at: "08:00" }, 0) }, now);
}

export function newGroup(name: string, members: string[]): Group {
  return { id: crypto.randomUUID(), name, members, turns: null, pages: [], words: [] };
}

/** The name of the first group is seen only once there is a second. */
export const firstGroup = (people: readonly { id: string }[]) =>
  newGroup(
    "General",
    people.map(({ id }) => id),
  );
