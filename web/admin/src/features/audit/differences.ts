/** Formatters that describe each changed field as a phrase that follows the actor's name. */
import { type Sentence, say } from "./sentence.ts";
import {
  type Fields,
  fieldsOf,
  isNothing,
  itemsOf,
  listed,
  lookUp,
  plain,
  type Reader,
  spaced,
} from "./values.ts";

export interface Change {
  from: unknown;
  to: unknown;
  /** The name of the person the setting belongs to. */
  of?: string | undefined;
}

export type Teller = (change: Change) => readonly Sentence[];
export type Tellers = Readonly<Record<string, Teller>>;

export const called = (label: string, of: string | undefined): Sentence =>
  of === undefined ? say`“${label}”` : say`“${label}” for ${of}`;

/** `emptyLabel` is shown in place of a missing value. */
export const value =
  (label: string, read: Reader = plain, absent?: string): Teller =>
  ({ from, to, of }) => {
    const [was, is] = [from, to].map((one) => (isNothing(one) ? absent : read(one)));
    if (was === undefined) return is === undefined ? [] : [say`set ${called(label, of)} to ${is}`];
    if (is === undefined) return [say`cleared ${called(label, of)} (was ${was})`];
    return [say`changed ${called(label, of)} from ${was} to ${is}`];
  };

export const onOff =
  (label: string, on: unknown = true): Teller =>
  ({ to, of }) => [say`turned ${to === on ? "on" : "off"} ${called(label, of)}`];

export function comeAndGone({ from, to }: Change): { come: readonly unknown[]; gone: readonly unknown[] } {
  const [was, is] = [itemsOf(from), itemsOf(to)];
  return { come: is.filter((one) => !was.includes(one)), gone: was.filter((one) => !is.includes(one)) };
}

export const list =
  (label: string, read: Reader = plain): Teller =>
  (change) => {
    const { come, gone } = comeAndGone(change);
    const name = called(label, change.of);
    return [
      ...(come.length > 0 ? [say`added ${listed(come.map(read))} to ${name}`] : []),
      ...(gone.length > 0 ? [say`removed ${listed(gone.map(read))} from ${name}`] : []),
    ];
  };

/** Fallback for settings added by a newer server. */
function unknown(name: string): Teller {
  return (change) => {
    const like = change.to ?? change.from;
    if (typeof like === "boolean") return onOff(spaced(name))(change);
    return (Object.keys(fieldsOf(like)).length > 0 ? parts({}) : value(spaced(name)))(change);
  };
}

export function namesIn(...all: readonly Fields[]): readonly string[] {
  return [...new Set(all.flatMap(Object.keys))];
}

/** Describes an object field by field. */
export const parts =
  (tellers: Tellers): Teller =>
  ({ from, to, of }) => {
    const [was, is] = [fieldsOf(from), fieldsOf(to)];
    // The server may omit false and empty values.
    const stored = (one: unknown) => JSON.stringify(one === false ? null : (one ?? null));
    return namesIn(was, is)
      .filter((name) => stored(was[name]) !== stored(is[name]))
      .flatMap((name) => (lookUp(tellers, name) ?? unknown(name))({ from: was[name], to: is[name], of }));
  };

/** The server writes `{ name: { from, to } }`. */
export function changeIn(detail: Fields): Change {
  const side = (which: "from" | "to") =>
    Object.fromEntries(Object.entries(detail).map(([name, both]) => [name, fieldsOf(both)[which]]));
  return { from: side("from"), to: side("to") };
}
