/** Three-way merge for concurrent settings edits. */

export type Side = "mine" | "theirs";

export interface Edit<Values> {
  /** Each field's value when the user started editing it. */
  base: Partial<Values>;
  change: Partial<Values>;
}

/** Custom merges for fields whose parts can be edited independently. */
export type Mergers<Values> = { [Field in keyof Values]?: typeof mergeValue<Values[Field]> };

export const fieldsOf = <Values>(change: Partial<Values>) => Object.keys(change) as (keyof Values & string)[];

/** Absent fields become null, so that saving the result clears them. */
export const pickFields = <Values>(values: Partial<Values>, fields: readonly (keyof Values)[]) =>
  Object.fromEntries(fields.map((field) => [field, values[field] ?? null])) as Partial<Values>;

export const changedFields = <Values>({ base, change }: Edit<Values>) =>
  fieldsOf(change).filter((field) => !isEqual(base[field], change[field]));

export function dropUnchanged<Values>(edit: Edit<Values>): Edit<Values> {
  const fields = changedFields(edit);
  return { base: pickFields(edit.base, fields), change: pickFields(edit.change, fields) };
}

export function mergeValue<Value>(base: Value, mine: Value, theirs: Value, winner: Side): Value {
  if (isEqual(mine, base)) {
    return theirs;
  }
  return isEqual(theirs, base) || winner === "mine" ? mine : theirs;
}

/** Reapplies the edit on top of `theirs`. `winner` resolves conflicts. */
export function rebaseEdit<Values>(
  { base, change }: Edit<Values>,
  theirs: Values,
  winner: Side,
  mergers?: Mergers<Values>,
): Edit<Values> {
  const merged = fieldsOf(change).map((field) => {
    const merge = mergers?.[field] ?? mergeValue;
    return [field, merge((base as Values)[field], (change as Values)[field], theirs[field], winner)];
  });
  return { base: theirs, change: Object.fromEntries(merged) };
}

/** A field conflicts if its merged value depends on who wins. */
export function findConflicts<Values>(edit: Edit<Values>, theirs: Values, mergers?: Mergers<Values>) {
  const prefer = (winner: Side) => rebaseEdit(edit, theirs, winner, mergers).change;
  return changedFields({ base: prefer("theirs"), change: prefer("mine") });
}

/** Deep equality that ignores key order and treats missing, `undefined`, and `null` alike. */
export function isEqual(a: unknown, b: unknown): boolean {
  return JSON.stringify(normalize(a)) === JSON.stringify(normalize(b));
}

function normalize(value: unknown): unknown {
  if (value === undefined || value === null) {
    return null;
  }
  if (Array.isArray(value)) {
    return value.map(normalize);
  }
  if (typeof value !== "object") {
    return value;
  }
  const entries = Object.entries(value).filter(([, child]) => child !== undefined && child !== null);
  return Object.fromEntries(
    entries.sort(([a], [b]) => (a < b ? -1 : 1)).map(([key, child]) => [key, normalize(child)]),
  );
}
