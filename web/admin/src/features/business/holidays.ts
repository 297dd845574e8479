/** Converts between the individual dates the API stores and the date ranges the UI shows. */
import { locale } from "../../ui/locale.ts";
import { DAYS, type Day, dayName } from "./hours.ts";

export interface DateRange {
  first: string;
  last: string;
}

const HOLIDAYS_MAX = 366;
const DAY_MS = 86_400_000;

const noon = (date: string) => new Date(`${date}T12:00:00Z`);
const countDays = ({ first, last }: DateRange) => (noon(last).getTime() - noon(first).getTime()) / DAY_MS + 1;

export function addDays(date: string, days: number): string {
  return new Date(noon(date).getTime() + days * DAY_MS).toISOString().slice(0, 10);
}

/** Monday is 0. */
export function weekdayIndex(date: string): number {
  return (noon(date).getUTCDay() + 6) % 7;
}

/** Groups sorted dates into consecutive ranges. */
export function groupIntoRanges(dates: readonly string[]): DateRange[] {
  const ranges: DateRange[] = [];
  for (const date of dates) {
    const previous = ranges.at(-1);
    if (previous && addDays(previous.last, 1) === date) previous.last = date;
    else ranges.push({ first: date, last: date });
  }
  return ranges;
}

export type AddRangeResult = { dates: string[] } | { errors: Partial<DateRange> };

/** Returns the dates with the range added, or validation errors by field. */
export function addRange(dates: readonly string[], range: DateRange, today: string): AddRangeResult {
  const { first, last } = range;
  if (Number.isNaN(noon(first).getTime())) return { errors: { first: "Choose a date." } };
  if (last < first) return { errors: { last: "Choose a date after the start date, or leave this blank." } };
  if (last < today) return { errors: { first: "This date is in the past. Check the year." } };
  const tooMany = {
    errors: { last: `You can add up to ${HOLIDAYS_MAX} days in total. Choose a shorter range.` },
  };
  if (!(countDays(range) <= HOLIDAYS_MAX)) return tooMany;
  const days = Array.from({ length: countDays(range) }, (_, index) => addDays(first, index));
  const all = [...new Set([...dates, ...days])].sort();
  if (all.length === dates.length)
    return { errors: { first: "You've already added this date. Choose another." } };
  return all.length > HOLIDAYS_MAX ? tooMany : { dates: all };
}

/** "December 25 – 28, 2026". */
export function formatDateRange({ first, last }: DateRange): string {
  const format = new Intl.DateTimeFormat(locale(), { dateStyle: "long", timeZone: "UTC" });
  return format.formatRange(noon(first), noon(last));
}

/** "Friday", or "Friday to Monday, 4 days". */
export function formatWeekdayRange(range: DateRange): string {
  const name = (date: string) => dayName(DAYS[weekdayIndex(date)] as Day);
  const { first, last } = range;
  return first === last ? name(first) : `${name(first)} to ${name(last)}, ${countDays(range)} days`;
}
