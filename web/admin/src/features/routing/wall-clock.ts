/** The business's local time. A wall-clock timestamp is the instant at which a UTC clock would show that time. */
import { locale } from "../../ui/locale.ts";

export const DAY_MS = 86_400_000;
export const WEEKDAYS = [
  "Monday",
  "Tuesday",
  "Wednesday",
  "Thursday",
  "Friday",
  "Saturday",
  "Sunday",
] as const;

export function toWallClock(instant: number, timeZone: string): number {
  // The Swedish locale formats as "2026-12-27 03:00:00".
  return Date.parse(`${new Date(instant).toLocaleString("sv", { timeZone }).replace(" ", "T")}Z`);
}

export const parseWallClock = (date: string, time = "00:00") => Date.parse(`${date}T${time}Z`);
export const dateOf = (wall: number) => new Date(wall).toISOString().slice(0, 10);

/** Monday is 0. */
export const weekdayOf = (wall: number) => (new Date(wall).getUTCDay() + 6) % 7;

/** The next date after today that falls on `weekday`. */
export function nextDate(weekday: number, now: number): string {
  return dateOf(now + (((weekday - weekdayOf(now) + 6) % 7) + 1) * DAY_MS);
}

export function formatWallTime(wall: number): string {
  return new Date(wall).toLocaleTimeString(locale(), { timeStyle: "short", timeZone: "UTC" });
}

/** "Monday, Dec 28". */
export function formatWallDay(wall: number): string {
  const date = new Date(wall).toLocaleDateString(locale(), {
    day: "numeric",
    month: "short",
    timeZone: "UTC",
  });
  return `${WEEKDAYS[weekdayOf(wall)]}, ${date}`;
}
