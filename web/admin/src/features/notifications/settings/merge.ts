/** Three-way merge for concurrent settings edits. */
import type { Settings } from "../types.ts";

/** Excludes the version and derived fields. */
export type SettingsPatch = Partial<Omit<Settings, "version" | "local_time_zone" | "needs_text_terms">>;
export type SettingsField = keyof SettingsPatch;

/** Fields that someone else changed since `base` to a value different from ours. */
export function findConflicts(base: Settings, theirs: Settings, change: SettingsPatch): SettingsField[] {
  return patchFields(change).filter(
    (field) => !isEqual(theirs[field], base[field]) && !isEqual(theirs[field], change[field]),
  );
}

export function applyPatch(theirs: Settings, change: SettingsPatch): Settings {
  return { ...theirs, ...change };
}

/** Returns the patch that undoes `change`. Previously absent fields become null so they're cleared. */
export function invertPatch(before: Settings, change: SettingsPatch): SettingsPatch {
  return Object.fromEntries(patchFields(change).map((field) => [field, before[field] ?? null]));
}

/** Keeps only the fields that differ from `base`. */
export function diffSettings(base: Settings, draft: SettingsPatch): SettingsPatch {
  return pickFields(
    draft,
    patchFields(draft).filter((field) => !isEqual(base[field], draft[field])),
  );
}

/** Keeps the fields that aren't in `done` or have changed again since. */
export function subtractPatch(change: SettingsPatch, done: SettingsPatch): SettingsPatch {
  const fields = patchFields(change).filter(
    (field) => !(field in done) || !isEqual(done[field], change[field]),
  );
  return pickFields(change, fields);
}

export function pickFields(change: SettingsPatch, fields: readonly SettingsField[]): SettingsPatch {
  return Object.fromEntries(fields.map((field) => [field, change[field]]));
}

export function isEmpty(change: SettingsPatch): boolean {
  return Object.keys(change).length === 0;
}

function patchFields(change: SettingsPatch): SettingsField[] {
  return Object.keys(change) as SettingsField[];
}

/** Deep equality that ignores key order and treats missing, `undefined`, and `null` alike. */
export function isEqual(a: unknown, b: unknown): boolean {
  return JSON.stringify(normalize(a)) === JSON.stringify(normalize(b));
}

function normalize(value: unknown): unknown {
  if (value === undefined || value === null) return null;
  if (Array.isArray(value)) return value.map(normalize);
  if (typeof value !== "object") return value;
  const entries = Object.entries(value).filter(([, child]) => child !== undefined && child !== null);
  return Object.fromEntries(
    entries.sort(([a], [b]) => (a < b ? -1 : 1)).map(([key, child]) => [key, normalize(child)]),
  );
}
