/** Three-way merge of concurrent routing edits. Groups conflict only on the same field of the same group. */
import { mergeValue, type Side } from "../../settings/merge.ts";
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
