/** The steps of a rehearsal in few lines: people who fare alike stand together, and a step that repeats is said once. */
import { same } from "../notifications/settings/merge.ts";
import type { RehearsedStep } from "./types.ts";

/** A reminder waits a moment to be bundled, which is not worth a word. */
const AT_ONCE_MS = 60_000;

export interface Moment {
  at: string;
  /** `waitsUntil`: for quiet hours, or to keep its distance from the one before. */
  told: { by: "sms" | "call"; waitsUntil: string | null; warning?: string; names: string[] }[];
  notTold: { why: string; names: string[] }[];
  /** When the same happens again. */
  again: string[];
}

export function timeline(steps: readonly RehearsedStep[]): Moment[] {
  const moments: Moment[] = [];
  for (const step of steps) {
    const [next, last] = [momentOf(step), moments.at(-1)];
    if (last && same([last.told, last.notTold], [next.told, next.notTold])) last.again.push(step.at);
    else moments.push(next);
  }
  return moments;
}

function momentOf({ at, told, not_told }: RehearsedStep): Moment {
  const textsFirst = told.toSorted((a, b) => Number(a.by === "call") - Number(b.by === "call"));
  return {
    at,
    told: together(textsFirst, (one) => ({
      by: one.by,
      ...(one.warning && { warning: one.warning }),
      waitsUntil: Date.parse(one.at) - Date.parse(at) >= AT_ONCE_MS ? one.at : null,
    })),
    notTold: together(not_told, ({ explanation }) => ({ why: explanation })),
    again: [],
  };
}

function together<One extends { recipient: { name: string } }, Fate>(
  all: readonly One[],
  fateOf: (one: One) => Fate,
) {
  const lines = new Map<string, Fate & { names: string[] }>();
  for (const one of all) {
    const fate = fateOf(one);
    const key = JSON.stringify(fate);
    lines.set(key, { ...fate, names: [...(lines.get(key)?.names ?? []), one.recipient.name] });
  }
  return [...lines.values()];
}
