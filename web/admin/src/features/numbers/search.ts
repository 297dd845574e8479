/** URL search parameters for Reports. */
import type { Counted, Step } from "./types.ts";
import { RATINGS, STEPS, WAITS } from "./words.ts";

export interface NumbersSearch {
  days?: number;
}

/** `days` is kept for the back link. */
export type ChatsSearch = NumbersSearch & Partial<Counted>;

export const PERIODS = [
  { days: 7, label: "Last 7 days" },
  { days: 30, label: "Last 30 days" },
  { days: 90, label: "Last 90 days" },
  { days: 365, label: "Last 12 months" },
] as const;

export function daysOf(search: NumbersSearch): number {
  return PERIODS.find(({ days }) => days === search.days)?.days ?? 30;
}

/** Returns `null` without a date range. Invalid parameters are dropped. */
export function countedOf(search: Record<string, unknown>): Counted | null {
  const { from, to, waited, weekday, hour, reached, stopped_at, page, rating } = search;
  if (!isDay(from) || !isDay(to)) return null;
  return {
    from,
    to,
    ...(areAmong(WAITS, waited) && { waited }),
    ...(isWithin(weekday, 1, 7) && isWithin(hour, 0, 21) && hour % 3 === 0 && { weekday, hour }),
    ...(isStep(reached) && { reached }),
    ...(isStep(stopped_at) && { stopped_at }),
    ...(typeof page === "string" && { page }),
    ...(areAmong(RATINGS, rating) && { rating }),
  };
}

function isDay(value: unknown): value is string {
  return typeof value === "string" && /^20\d\d-\d\d-\d\d$/.test(value) && !Number.isNaN(Date.parse(value));
}

function isWithin(value: unknown, least: number, most: number): value is number {
  return typeof value === "number" && Number.isInteger(value) && value >= least && value <= most;
}

function isStep(value: unknown): value is Step {
  return typeof value === "string" && Object.hasOwn(STEPS, value);
}

function areAmong(known: object, value: unknown): value is string {
  return typeof value === "string" && value.split(",").every((name) => Object.hasOwn(known, name));
}
