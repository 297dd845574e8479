/** URL search parameters for Reports. */

import { daysBetween } from "@deskbell/core/time/calendar.ts";
import { FUNNEL_LABELS, LEAD_LABELS, RATING_LABELS, SOURCE_LABELS, WAIT_LABELS } from "./strings.ts";
import type { DateRange, ReportChatsFilter, ReportInterval, ReportParams } from "./types.ts";

export interface ReportsSearch {
  days?: number;
  /** "2026-11". */
  month?: string;
  /** "2026-11-03..2026-11-20". */
  range?: string;
  interval?: ReportInterval;
}

/** The report's parameters are kept for the back link, and `section` is where it returns to. */
export type ChatsSearch = ReportsSearch & Partial<ReportChatsFilter> & { section?: string };

export const PERIODS = [
  { days: 7, label: "Last 7 days" },
  { days: 30, label: "Last 30 days" },
  { days: 90, label: "Last 90 days" },
  { days: 365, label: "Last 12 months" },
] as const;

const RANGE_DAYS_MAX = 366;

/** Keeps one valid date range, by default the last 30 days. */
export function parseReportsSearch({ days, month, range, interval }: ReportsSearch): ReportsSearch {
  const rest = interval === "day" || interval === "week" ? { interval } : {};
  if (month && isDate(`${month}-01`)) {
    return { month, ...rest };
  }
  if (typeof range === "string" && !rangeError(splitRange(range))) {
    return { range, ...rest };
  }
  return { days: PERIODS.find((period) => period.days === days)?.days ?? 30, ...rest };
}

export function toReportParams({ days = 30, month, range, interval }: ReportsSearch): ReportParams {
  const rest = interval && { interval };
  if (month) {
    return { month, ...rest };
  }
  if (range) {
    return { ...splitRange(range), ...rest };
  }
  return { days, ...rest };
}

export function splitRange(range: string): DateRange {
  const [from = "", to = ""] = range.split("..");
  return { from, to };
}

export function rangeError({ from, to }: DateRange): string | undefined {
  if (!isDate(from) || !isDate(to)) {
    return "Enter a start date and an end date.";
  }
  if (from > to) {
    return "The end date can't be before the start date.";
  }
  return daysBetween(from, to) < RANGE_DAYS_MAX ? undefined : "Choose a range of one year or less.";
}

/** Returns `null` without a date range. Invalid parameters are dropped. */
export function parseChatsFilter(search: Record<string, unknown>): ReportChatsFilter | null {
  const {
    from,
    to,
    waited,
    weekday,
    hour,
    reached,
    stopped_at,
    page,
    rating,
    was_urgent,
    source,
    replied_by,
  } = search;
  if (!isDate(from) || !isDate(to)) {
    return null;
  }

  return {
    from,
    to,
    ...(isListOfKeys(WAIT_LABELS, waited) && { waited }),
    ...(search.slow === true && { slow: true }),
    ...(search.needs_answer === true && { needs_answer: true }),
    ...(isWithin(weekday, 1, 7) && isWithin(hour, 0, 21) && hour % 3 === 0 && { weekday, hour }),
    ...(isKey(FUNNEL_LABELS, reached) && { reached }),
    ...(isKey(FUNNEL_LABELS, stopped_at) && { stopped_at }),
    ...(typeof page === "string" ? { page } : search.other_pages === true && { other_pages: true }),
    ...(isListOfKeys(RATING_LABELS, rating) && { rating }),
    ...(isKey(LEAD_LABELS, search.outcome) && { outcome: search.outcome }),
    ...(typeof was_urgent === "boolean" && { was_urgent }),
    ...(isKey(SOURCE_LABELS, source) && { source }),
    ...(typeof replied_by === "string" && /^[\da-f-]{36}$/.test(replied_by) && { replied_by }),
  };
}

function isDate(value: unknown): value is string {
  return typeof value === "string" && /^20\d\d-\d\d-\d\d$/.test(value) && !Number.isNaN(Date.parse(value));
}

function isWithin(value: unknown, min: number, max: number): value is number {
  return typeof value === "number" && Number.isInteger(value) && value >= min && value <= max;
}

function isKey<Known extends object>(known: Known, value: unknown): value is keyof Known {
  return typeof value === "string" && Object.hasOwn(known, value);
}

function isListOfKeys(known: object, value: unknown): value is string {
  return typeof value === "string" && value.split(",").every((name) => Object.hasOwn(known, name));
}
