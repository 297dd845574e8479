/**
 * Date arithmetic. A date is a string like "2026-12-28". A wall-clock timestamp is the instant at which a UTC clock
 * would show a given local time, so every day is 24 hours long.
 */

export const MINUTE_MS = 60_000;
export const HOUR_MS = 60 * MINUTE_MS;
export const DAY_MS = 24 * HOUR_MS;
export const WEEKDAYS = [
  "Monday",
  "Tuesday",
  "Wednesday",
  "Thursday",
  "Friday",
  "Saturday",
  "Sunday",
] as const;

export const parseWallClock = (date: string, time = "00:00") => Date.parse(`${date}T${time}Z`);
export const dateOf = (wall: number) => new Date(wall).toISOString().slice(0, 10);
export const addDays = (date: string, days: number) => dateOf(parseWallClock(date) + days * DAY_MS);
export const daysBetween = (from: string, to: string) => (parseWallClock(to) - parseWallClock(from)) / DAY_MS;

/** Monday is 0. */
export const weekdayOf = (date: string) => (new Date(date).getUTCDay() + 6) % 7;

/** The next date after today that falls on `weekday`. */
export function nextDate(weekday: number, today: string): string {
  return addDays(today, ((weekday - weekdayOf(today) + 6) % 7) + 1);
}

export function inHours(hours: number): string {
  return new Date(Date.now() + hours * HOUR_MS).toISOString();
}

/** Before 5 AM, "tomorrow" means the coming morning. */
export function tomorrowMorning(): string {
  const date = new Date();
  if (date.getHours() >= 5) {
    date.setDate(date.getDate() + 1);
  }
  date.setHours(8, 0, 0, 0);
  return date.toISOString();
}

export function isSameDay(a: string, b: string): boolean {
  return new Date(a).toDateString() === new Date(b).toDateString();
}

/** Calendar days since `at`, rounded to allow for daylight saving time. */
export function daysSince(at: string, now: number): number {
  const midnight = (date: Date) => date.setHours(0, 0, 0, 0);
  return Math.round((midnight(new Date(now)) - midnight(new Date(at))) / DAY_MS);
}

/** For example, "2026-11-23". */
export function toDateInputValue(now: number): string {
  return dateOf(now - new Date(now).getTimezoneOffset() * MINUTE_MS);
}
