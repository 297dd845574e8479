/** Converts between the individual dates the API stores and the date ranges the UI shows. */
import { locale } from "../../ui/locale.ts";
import { DAYS, type Day, dayName } from "./hours.ts";

export interface Stretch {
  first: string;
  last: string;
}

const HOLIDAYS_MAX = 366;
const DAY_MS = 86_400_000;

const noon = (date: string) => new Date(`${date}T12:00:00Z`);
const length = ({ first, last }: Stretch) => (noon(last).getTime() - noon(first).getTime()) / DAY_MS + 1;

export function dateAfter(date: string, days: number): string {
  return new Date(noon(date).getTime() + days * DAY_MS).toISOString().slice(0, 10);
}

/** Monday is 0. */
export function weekdayOf(date: string): number {
  return (noon(date).getUTCDay() + 6) % 7;
}

/** Groups sorted dates into consecutive ranges. */
export function stretches(dates: readonly string[]): Stretch[] {
  const found: Stretch[] = [];
  for (const date of dates) {
    const before = found.at(-1);
    if (before && dateAfter(before.last, 1) === date) before.last = date;
    else found.push({ first: date, last: date });
  }
  return found;
}

export type Added = { dates: string[] } | { wrong: Partial<Stretch> };

/** Returns the dates with the range added, or validation errors by field. */
export function withStretch(dates: readonly string[], stretch: Stretch, today: string): Added {
  const { first, last } = stretch;
  if (Number.isNaN(noon(first).getTime())) return { wrong: { first: "Choose a date." } };
  if (last < first) return { wrong: { last: "Choose a date after the start date, or leave this blank." } };
  if (last < today) return { wrong: { first: "This date is in the past. Check the year." } };
  const tooMany = {
    wrong: { last: `You can add up to ${HOLIDAYS_MAX} days in total. Choose a shorter range.` },
  };
  if (!(length(stretch) <= HOLIDAYS_MAX)) return tooMany;
  const days = Array.from({ length: length(stretch) }, (_, index) => dateAfter(first, index));
  const all = [...new Set([...dates, ...days])].sort();
  if (all.length === dates.length)
    return { wrong: { first: "You've already added this date. Choose another." } };
  return all.length > HOLIDAYS_MAX ? tooMany : { dates: all };
}

/** "December 25 – 28, 2026". */
export function datesInWords({ first, last }: Stretch): string {
  const format = new Intl.DateTimeFormat(locale(), { dateStyle: "long", timeZone: "UTC" });
  return format.formatRange(noon(first), noon(last));
}

/** "Friday", or "Friday to Monday, 4 days". */
export function daysInWords(stretch: Stretch): string {
  const name = (date: string) => dayName(DAYS[weekdayOf(date)] as Day);
  const { first, last } = stretch;
  return first === last ? name(first) : `${name(first)} to ${name(last)}, ${length(stretch)} days`;
}
