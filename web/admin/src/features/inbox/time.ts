/** Instants and durations for people. */
import { locale } from "../../ui/locale.ts";

const MINUTE_MS = 60_000;
const DAY_MS = 86_400_000;

export function time(at: string): string {
  return new Date(at).toLocaleTimeString(locale(), { timeStyle: "short" });
}

export function exactTime(at: string): string {
  return new Date(at).toLocaleTimeString(locale(), { timeStyle: "medium" });
}

export function inHours(hours: number): string {
  return new Date(Date.now() + hours * 60 * MINUTE_MS).toISOString();
}

/** At two in the night, people still call the coming morning "tomorrow". */
export function tomorrowMorning(): string {
  const date = new Date();
  if (date.getHours() >= 5) date.setDate(date.getDate() + 1);
  date.setHours(8, 0, 0, 0);
  return date.toISOString();
}

/** How long somebody has been waiting: `1 min`, `2 h 5 min`, `3 days`. */
export function waited(since: string, now: number): string {
  const minutes = Math.max(1, Math.floor((now - Date.parse(since)) / MINUTE_MS));
  if (minutes < 60) return `${minutes} min`;
  const hours = Math.floor(minutes / 60);
  if (hours < 24) return minutes % 60 === 0 ? `${hours} hr` : `${hours} hr ${minutes % 60} min`;
  const days = Math.floor(hours / 24);
  return days === 1 ? "1 day" : `${days} days`;
}

/** When something was, as short as it can be: the time today, the day this week, else the date. */
export function when(at: string, now: number): string {
  const days = daysBetween(at, now);
  if (days <= 0) return time(at);
  if (days === 1) return "Yesterday";
  if (days < 7) return weekday(at).slice(0, 3);
  return date(at, now);
}

/** A day as a heading. */
export function day(at: string, now: number): string {
  const days = daysBetween(at, now);
  if (days <= 0) return "Today";
  if (days === 1) return "Yesterday";
  if (days < 7) return weekday(at);
  return date(at, now);
}

/** When something will be, after "back": the time today, else the day. */
export function coming(at: string, now: number): string {
  const days = -daysBetween(at, now);
  if (days <= 0) return `at ${time(at)}`;
  if (days === 1) return "tomorrow";
  return `on ${days < 7 ? weekday(at) : date(at, now)}`;
}

/** "Away until Monday", if that is still to come, and later than `beyond`. */
export function awayUntil(at: string | null | undefined, now: number, beyond?: string | null): string | null {
  if (!at || Date.parse(at) <= (beyond ? Date.parse(beyond) : now)) return null;
  return `Away until ${coming(at, now).replace(/^(at|on) /, "")}`;
}

/** When something is due: "14:30", "Tomorrow 08:00", "3 Nov 08:00". */
export function due(at: string, now: number): string {
  const days = -daysBetween(at, now);
  if (days === 0) return time(at);
  return `${days === 1 ? "Tomorrow" : days < 0 ? when(at, now) : date(at, now)} ${time(at)}`;
}

export function sameDay(one: string, other: string): boolean {
  return new Date(one).toDateString() === new Date(other).toDateString();
}

function date(at: string, now: number): string {
  const thisYear = new Date(at).getFullYear() === new Date(now).getFullYear();
  const year = thisYear ? undefined : "numeric";
  return new Date(at).toLocaleDateString(locale(), { day: "numeric", month: "short", year });
}

/** A word like "Yesterday", so in the panel's language. */
function weekday(at: string): string {
  return new Date(at).toLocaleDateString("en", { weekday: "long" });
}

/** How many days ago by the calendar, whose days may be an hour longer or shorter. */
function daysBetween(at: string, now: number): number {
  const midnight = (date: Date) => date.setHours(0, 0, 0, 0);
  return Math.round((midnight(new Date(now)) - midnight(new Date(at))) / DAY_MS);
}
