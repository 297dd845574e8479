/** Condenses routing preview steps: groups recipients by outcome and collapses repeats. */
import { same } from "../notifications/settings/merge.ts";
import type { RehearsedStep } from "./types.ts";

/** Shorter delays, such as for bundling reminders, aren't shown. */
const AT_ONCE_MS = 60_000;

export interface Moment {
  at: string;
  /** `waitsUntil`: delayed by quiet hours or the minimum gap between notifications. */
  told: { by: "sms" | "call"; waitsUntil: string | null; warning?: string; names: string[] }[];
  notTold: { why: string; names: string[] }[];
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
