/** Formatters that describe each changed field as a phrase that follows the actor's name. */

import {
  asArray,
  asRecord,
  type Fields,
  formatList,
  formatValue,
  humanize,
  isBlank,
  lookUp,
  type ValueFormatter,
} from "./format-values.ts";
import { phrase, type Sentence } from "./sentence.ts";

export interface Change {
  from: unknown;
  to: unknown;
  /** The name of the person the setting belongs to. */
  owner?: string | undefined;
}

export type ChangeFormatter = (change: Change) => readonly Sentence[];
export type ChangeFormatters = Readonly<Record<string, ChangeFormatter>>;

export const settingLabel = (label: string, owner: string | undefined): Sentence =>
  owner === undefined ? phrase`“${label}”` : phrase`“${label}” for ${owner}`;

/** `emptyLabel` is shown in place of a missing value. */
export const diffValue =
  (label: string, format: ValueFormatter = formatValue, emptyLabel?: string): ChangeFormatter =>
  ({ from, to, owner }) => {
    const [before, after] = [from, to].map((item) => (isBlank(item) ? emptyLabel : format(item)));
    if (before === undefined) {
      return after === undefined ? [] : [phrase`set ${settingLabel(label, owner)} to ${after}`];
    }
    if (after === undefined) {
      return [phrase`cleared ${settingLabel(label, owner)} (was ${before})`];
    }
    return [phrase`changed ${settingLabel(label, owner)} from ${before} to ${after}`];
  };

export const diffToggle =
  (label: string, on: unknown = true): ChangeFormatter =>
  ({ to, owner }) => [phrase`turned ${to === on ? "on" : "off"} ${settingLabel(label, owner)}`];

export function compareLists({ from, to }: Change): {
  added: readonly unknown[];
  removed: readonly unknown[];
} {
  const before = asArray(from);
  const after = asArray(to);
  return {
    added: after.filter((item) => !before.includes(item)),
    removed: before.filter((item) => !after.includes(item)),
  };
}

export const diffList =
  (label: string, format: ValueFormatter = formatValue): ChangeFormatter =>
  (change) => {
    const { added, removed } = compareLists(change);
    const name = settingLabel(label, change.owner);
    return [
      ...(added.length > 0 ? [phrase`added ${formatList(added.map(format))} to ${name}`] : []),
      ...(removed.length > 0 ? [phrase`removed ${formatList(removed.map(format))} from ${name}`] : []),
    ];
  };

/** Fallback for settings added by a newer server. */
function diffUnknown(name: string): ChangeFormatter {
  return (change) => {
    const sample = change.to ?? change.from;
    if (typeof sample === "boolean") {
      return diffToggle(humanize(name))(change);
    }
    return (Object.keys(asRecord(sample)).length > 0 ? diffFields({}) : diffValue(humanize(name)))(change);
  };
}

export function uniqueKeys(...all: readonly Fields[]): readonly string[] {
  return [...new Set(all.flatMap(Object.keys))];
}

/** Describes an object field by field. */
export const diffFields =
  (formatters: ChangeFormatters): ChangeFormatter =>
  ({ from, to, owner }) => {
    const before = asRecord(from);
    const after = asRecord(to);
    // The server may omit false and empty values.
    const serialize = (item: unknown) => JSON.stringify(item === false ? null : (item ?? null));
    return uniqueKeys(before, after)
      .filter((name) => serialize(before[name]) !== serialize(after[name]))
      .flatMap((name) =>
        (lookUp(formatters, name) ?? diffUnknown(name))({ from: before[name], to: after[name], owner }),
      );
  };

/** The server writes `{ name: { from, to } }`. */
export function parseChange(detail: Fields): Change {
  const side = (which: "from" | "to") =>
    Object.fromEntries(Object.entries(detail).map(([name, change]) => [name, asRecord(change)[which]]));
  return { from: side("from"), to: side("to") };
}
