/** Converts between the individual dates the API stores and the date ranges the UI shows. */

import { addDays, daysBetween, parseWallClock } from "@deskbell/core/time/calendar.ts";
import { formatWeekday } from "@deskbell/core/time/format.ts";
import { locale } from "@deskbell/core/time/locale.ts";

export interface DateRange {
  first: string;
  last: string;
}

const HOLIDAYS_MAX = 366;

const countDays = ({ first, last }: DateRange) => daysBetween(first, last) + 1;

/** Groups sorted dates into consecutive ranges. */
export function groupIntoRanges(dates: readonly string[]): DateRange[] {
  const ranges: DateRange[] = [];
  for (const date of dates) {
    const previous = ranges.at(-1);
    if (previous && addDays(previous.last, 1) === date) {
      previous.last = date;
    } else {
      ranges.push({ first: date, last: date });
    }
  }
  return ranges;
}

type AddRangeResult = { dates: string[] } | { errors: Partial<DateRange> };

/** Returns the dates with the range added, or validation errors by field. */
export function addRange(dates: readonly string[], range: DateRange, today: string): AddRangeResult {
  const { first, last } = range;
  if (Number.isNaN(parseWallClock(first))) {
    return { errors: { first: "Choose a date." } };
  }
  if (last < first) {
    return { errors: { last: "Choose a date after the start date, or leave this blank." } };
  }
  if (last < today) {
    return { errors: { first: "This date is in the past. Check the year." } };
  }

  const tooMany = {
    errors: { last: `You can add up to ${HOLIDAYS_MAX} days in total. Choose a shorter range.` },
  };
  if (!(countDays(range) <= HOLIDAYS_MAX)) {
    return tooMany;
  }

  const days = Array.from({ length: countDays(range) }, (_, index) => addDays(first, index));
  const all = [...new Set([...dates, ...days])].sort();
  if (all.length === dates.length) {
    return { errors: { first: "You've already added this date. Choose another." } };
  }
  return all.length > HOLIDAYS_MAX ? tooMany : { dates: all };
}

/** "December 25 – 28, 2026". */
export function formatDateRange({ first, last }: DateRange): string {
  const format = new Intl.DateTimeFormat(locale(), { dateStyle: "long", timeZone: "UTC" });
  return format.formatRange(parseWallClock(first), parseWallClock(last));
}

/** "Friday", or "Friday to Monday, 4 days". */
export function formatWeekdayRange(range: DateRange): string {
  const { first, last } = range;
  const name = (date: string) => formatWeekday(date, "UTC");
  return first === last ? name(first) : `${name(first)} to ${name(last)}, ${countDays(range)} days`;
}
