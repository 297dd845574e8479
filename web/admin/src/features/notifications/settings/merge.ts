/** Three-way merge for concurrent settings edits. */
import type { Settings } from "../types.ts";

/** Excludes the version and derived fields. */
export type Change = Partial<Omit<Settings, "version" | "local_time_zone" | "needs_text_terms">>;
export type Field = keyof Change;

/** Fields that someone else changed since `base` to a value different from ours. */
export function clashes(base: Settings, theirs: Settings, change: Change): Field[] {
  return fieldsOf(change).filter(
    (field) => !same(theirs[field], base[field]) && !same(theirs[field], change[field]),
  );
}

export function merged(theirs: Settings, change: Change): Settings {
  return { ...theirs, ...change };
}

/** Returns the patch that undoes `change`. Previously absent fields become null so they're cleared. */
export function reverse(before: Settings, change: Change): Change {
  return Object.fromEntries(fieldsOf(change).map((field) => [field, before[field] ?? null]));
}

/** Keeps only the fields that differ from `base`. */
export function differences(base: Settings, draft: Change): Change {
  return only(
    draft,
    fieldsOf(draft).filter((field) => !same(base[field], draft[field])),
  );
}

/** Keeps the fields that aren't in `done` or have changed again since. */
export function without(change: Change, done: Change): Change {
  const fields = fieldsOf(change).filter((field) => !(field in done) || !same(done[field], change[field]));
  return only(change, fields);
}

export function only(change: Change, fields: readonly Field[]): Change {
  return Object.fromEntries(fields.map((field) => [field, change[field]]));
}

export function isEmpty(change: Change): boolean {
  return Object.keys(change).length === 0;
}

function fieldsOf(change: Change): Field[] {
  return Object.keys(change) as Field[];
}

/** Deep equality that ignores key order and treats missing, `undefined`, and `null` alike. */
export function same(a: unknown, b: unknown): boolean {
  return JSON.stringify(canonical(a)) === JSON.stringify(canonical(b));
}

function canonical(value: unknown): unknown {
  if (value === undefined || value === null) return null;
  if (Array.isArray(value)) return value.map(canonical);
  if (typeof value !== "object") return value;
  const entries = Object.entries(value).filter(([, part]) => part !== undefined && part !== null);
  return Object.fromEntries(
    entries.sort(([a], [b]) => (a < b ? -1 : 1)).map(([key, part]) => [key, canonical(part)]),
  );
}
