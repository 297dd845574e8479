/** Three-way merge of concurrent routing edits. Groups conflict only on the same field of the same group. */
import { isEqual } from "../notifications/settings/merge.ts";
import type { Group, Routing } from "./types.ts";

export type Field = keyof Routing;
export type Side = "mine" | "theirs";

export interface Edit {
  /** The values when the user started editing. */
  base: Partial<Routing>;
  change: Partial<Routing>;
}

export const fieldsOf = (change: Partial<Routing>) => Object.keys(change) as Field[];

/** Reapplies the edit on top of `theirs`. `winner` resolves conflicts. */
export function rebaseEdit({ base, change }: Edit, theirs: Routing, winner: Side): Edit {
  const merged = fieldsOf(change).map((field) => [
    field,
    field === "groups"
      ? mergeGroups(base.groups ?? [], change.groups ?? [], theirs.groups, winner)
      : mergeValue(base[field], change[field], theirs[field], winner),
  ]);
  return { base: theirs, change: Object.fromEntries(merged) };
}

export function findConflicts(edit: Edit, theirs: Routing): Field[] {
  const [preferMine, preferTheirs] = [rebaseEdit(edit, theirs, "mine"), rebaseEdit(edit, theirs, "theirs")];
  return fieldsOf(edit.change).filter(
    (field) => !isEqual(preferMine.change[field], preferTheirs.change[field]),
  );
}

function mergeValue<Value>(base: Value, mine: Value, theirs: Value, winner: Side): Value {
  if (isEqual(mine, base)) return theirs;
  return isEqual(theirs, base) || winner === "mine" ? mine : theirs;
}

function mergeGroups(base: Group[], mine: Group[], theirs: Group[], winner: Side): Group[] {
  // An empty list means "notify everyone", which can't be merged with another list.
  if ([base, mine, theirs].some(({ length }) => length === 0)) return mergeValue(base, mine, theirs, winner);
  return [...new Set([...base, ...theirs, ...mine].map(({ id }) => id))].flatMap((id) => {
    const [baseGroup, myGroup, theirGroup] = [base, mine, theirs].map((groups) =>
      groups.find((group) => group.id === id),
    );
    if (!baseGroup || !myGroup || !theirGroup)
      return mergeValue(baseGroup, myGroup, theirGroup, winner) ?? [];
    const fields = Object.keys({ ...theirGroup, ...myGroup }) as (keyof Group)[];
    const merged = fields.map((field) => [
      field,
      mergeValue(baseGroup[field], myGroup[field], theirGroup[field], winner),
    ]);
    return Object.fromEntries(merged) as Group;
  });
}
