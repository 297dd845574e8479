/** Three-way merge of concurrent routing edits. Groups conflict only on the same field of the same group. */
import { same } from "../notifications/settings/merge.ts";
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
export function rebased({ base, change }: Edit, theirs: Routing, wins: Side): Edit {
  const merged = fieldsOf(change).map((field) => [
    field,
    field === "groups"
      ? groupsOf(base.groups ?? [], change.groups ?? [], theirs.groups, wins)
      : oneOf(base[field], change[field], theirs[field], wins),
  ]);
  return { base: theirs, change: Object.fromEntries(merged) };
}

export function clashes(edit: Edit, theirs: Routing): Field[] {
  const [one, other] = [rebased(edit, theirs, "mine"), rebased(edit, theirs, "theirs")];
  return fieldsOf(edit.change).filter((field) => !same(one.change[field], other.change[field]));
}

function oneOf<Value>(base: Value, mine: Value, theirs: Value, wins: Side): Value {
  if (same(mine, base)) return theirs;
  return same(theirs, base) || wins === "mine" ? mine : theirs;
}

function groupsOf(base: Group[], mine: Group[], theirs: Group[], wins: Side): Group[] {
  // An empty list means "notify everyone", which can't be merged with another list.
  if ([base, mine, theirs].some(({ length }) => length === 0)) return oneOf(base, mine, theirs, wins);
  return [...new Set([...base, ...theirs, ...mine].map(({ id }) => id))].flatMap((id) => {
    const [was, my, their] = [base, mine, theirs].map((groups) => groups.find((one) => one.id === id));
    if (!was || !my || !their) return oneOf(was, my, their, wins) ?? [];
    const fields = Object.keys({ ...their, ...my }) as (keyof Group)[];
    const merged = fields.map((field) => [field, oneOf(was[field], my[field], their[field], wins)]);
    return Object.fromEntries(merged) as Group;
  });
}
