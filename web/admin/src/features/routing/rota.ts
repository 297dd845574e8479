/** Shift calculations for a group being edited, ignoring time off. `now` is a wall-clock timestamp. */
import type { Group, Turns } from "./types.ts";
import { DAY_MS, dateOf, reading, weekdayOf } from "./wall-clock.ts";

const lengthOf = ({ every }: Turns) => (every === "week" ? 7 : 1) * DAY_MS;

/** Returns the on-call member's index and when their shift ends. */
export function turnAt(turns: Turns, count: number, now: number): { place: number; until: number } {
  // The time is empty while it is being typed.
  const first = reading(turns.since, turns.at || "00:00");
  const turn = Math.floor((now - first) / lengthOf(turns));
  return { place: ((turn % count) + count) % count, until: first + (turn + 1) * lengthOf(turns) };
}

export function givenTo(group: Group, member: string | undefined, now: number): Group {
  const { turns, members } = group;
  const wanted = members.indexOf(member ?? "");
  if (!turns || wanted < 0) return group;
  const { place } = turnAt(turns, members.length, now);
  const since = dateOf(reading(turns.since) + (place - wanted) * lengthOf(turns));
  return { ...group, turns: { ...turns, since } };
}

/** Keeps the current member on call. If they're removed, the next member takes over. */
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

/** Weekly shifts from Monday at 8:00 AM, starting with the first member. */
export function takingTurns(group: Group, now: number): Group {
  return changed(group, { turns: onWeekday({ every: "week", since: dateOf(now), at: "08:00" }, 0) }, now);
}

export function newGroup(name: string, members: string[]): Group {
  return { id: crypto.randomUUID(), name, members, turns: null, pages: [], words: [] };
}

/** The group's name stays hidden until a second group is added. */
export const firstGroup = (people: readonly { id: string }[]) =>
  newGroup(
    "General",
    people.map(({ id }) => id),
  );
