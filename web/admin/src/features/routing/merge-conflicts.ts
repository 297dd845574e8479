/** Three-way merge of concurrent routing edits. Groups conflict only on the same field of the same group. */
import { mergeValue, type Side } from "../../settings/merge.ts";
import type { Recipient } from "../notifications/types.ts";
import type { Group } from "./types.ts";

export function mergeGroups(base: Group[], mine: Group[], theirs: Group[], winner: Side): Group[] {
  // An empty list means "notify everyone", which can't be merged with another list.
  if ([base, mine, theirs].some(({ length }) => length === 0)) {
    return mergeValue(base, mine, theirs, winner);
  }

  return [...new Set([...base, ...theirs, ...mine].map(({ id }) => id))].flatMap((id) => {
    const [baseGroup, myGroup, theirGroup] = [base, mine, theirs].map((groups) =>
      groups.find((group) => group.id === id),
    );
    if (!baseGroup || !myGroup || !theirGroup) {
      return mergeValue(baseGroup, myGroup, theirGroup, winner) ?? [];
    }

    const fields = Object.keys({ ...theirGroup, ...myGroup }) as (keyof Group)[];
    const merged = fields.map((field) => [
      field,
      mergeValue(baseGroup[field], myGroup[field], theirGroup[field], winner),
    ]);
    return Object.fromEntries(merged) as Group;
  });
}

/** Describes one side of a conflict: "Sofia, Tom (weekly at 08:00). During business hours: Mia." */
export function describeGroups(groups: readonly Group[], recipients: readonly Recipient[]): string {
  const names = (ids: readonly string[]) =>
    ids.flatMap((id) => recipients.find((person) => person.id === id)?.name ?? []).join(", ");

  const sentences = groups.flatMap(
    ({ name, members, turns, business_hours_members: office, pages, words }) => {
      const label = groups.length > 1 ? `${name}: ` : "";
      const shifts = turns ? ` (${turns.every === "day" ? "daily" : "weekly"} at ${turns.at})` : "";
      const matches = [...(pages ?? []), ...(words ?? [])];
      return [
        `${label}${names(members)}${shifts}.`,
        office?.length ? `During business hours: ${names(office)}.` : [],
        matches.length > 0 ? `Matches: ${matches.join(", ")}.` : [],
      ].flat();
    },
  );
  return sentences.join(" ") || "Notify everyone";
}
