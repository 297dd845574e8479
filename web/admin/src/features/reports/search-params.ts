/** URL search parameters for Reports. */

import { FUNNEL_LABELS, RATING_LABELS, WAIT_LABELS } from "./strings.ts";
import type { FunnelStep, ReportChatsFilter } from "./types.ts";

export interface ReportsSearch {
  days?: number;
}

/** `days` is kept for the back link. */
export type ChatsSearch = ReportsSearch & Partial<ReportChatsFilter>;

export const PERIODS = [
  { days: 7, label: "Last 7 days" },
  { days: 30, label: "Last 30 days" },
  { days: 90, label: "Last 90 days" },
  { days: 365, label: "Last 12 months" },
] as const;

export function parseDays(search: ReportsSearch): number {
  return PERIODS.find(({ days }) => days === search.days)?.days ?? 30;
}

/** Returns `null` without a date range. Invalid parameters are dropped. */
export function parseChatsFilter(search: Record<string, unknown>): ReportChatsFilter | null {
  const { from, to, waited, weekday, hour, reached, stopped_at, page, rating } = search;
  if (!isDate(from) || !isDate(to)) return null;
  return {
    from,
    to,
    ...(isListOfKeys(WAIT_LABELS, waited) && { waited }),
    ...(isWithin(weekday, 1, 7) && isWithin(hour, 0, 21) && hour % 3 === 0 && { weekday, hour }),
    ...(isStep(reached) && { reached }),
    ...(isStep(stopped_at) && { stopped_at }),
    ...(typeof page === "string" && { page }),
    ...(isListOfKeys(RATING_LABELS, rating) && { rating }),
  };
}

function isDate(value: unknown): value is string {
  return typeof value === "string" && /^20\d\d-\d\d-\d\d$/.test(value) && !Number.isNaN(Date.parse(value));
}

function isWithin(value: unknown, min: number, max: number): value is number {
  return typeof value === "number" && Number.isInteger(value) && value >= min && value <= max;
}

function isStep(value: unknown): value is FunnelStep {
  return typeof value === "string" && Object.hasOwn(FUNNEL_LABELS, value);
}

function isListOfKeys(known: object, value: unknown): value is string {
  return typeof value === "string" && value.split(",").every((name) => Object.hasOwn(known, name));
}
