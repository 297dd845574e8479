/** Computes whether the business is open and when that next changes, so users can check their hours. */
import { locale } from "../../ui/locale.ts";
import { dateAfter, weekdayOf } from "./holidays.ts";
import { DAYS, type Day, dayName, fieldClock, type Hours, span } from "./hours.ts";

export interface OpenNow {
  open: boolean;
  /** The next change, in local time: `{ day: "monday", date: "2026-11-23", time: "08:00", inDays: 1 }`. */
  next: { day: Day; date: string; time: string; inDays: number } | null;
}

const DAY_MIN = 24 * 60;
const LOOK_AHEAD_DAYS = 15;

export function openNow(hours: Hours, at: Date): OpenNow {
  const { date, weekday, minute } = local(at, hours.timeZone);
  const spans = spansAround(hours, date, weekday);
  const current = spans.find(({ begin, end }) => begin <= minute && minute < end);
  if (!current) {
    const later = spans.map(({ begin }) => begin).filter((begin) => begin > minute);
    return { open: false, next: placeOf(Math.min(...later), date) };
  }
  let { end } = current;
  for (const { begin, end: further } of spans) if (begin <= end && further > end) end = further;
  return { open: true, next: placeOf(end, date) };
}

/** Returns the sorted slots from yesterday onward, in minutes since the start of today. */
function spansAround(hours: Hours, today: string, weekday: number): { begin: number; end: number }[] {
  const spans: { begin: number; end: number }[] = [];
  for (let offset = -1; offset <= LOOK_AHEAD_DAYS; offset += 1) {
    if (hours.holidays.includes(dateAfter(today, offset))) continue;
    for (const slot of hours.week[dayAt(weekday + offset)]) {
      const { begin, end } = span(slot);
      spans.push({ begin: begin + offset * DAY_MIN, end: end + offset * DAY_MIN });
    }
  }
  return spans.sort((a, b) => a.begin - b.begin);
}

function placeOf(minute: number, today: string): OpenNow["next"] {
  if (!Number.isFinite(minute) || minute >= LOOK_AHEAD_DAYS * DAY_MIN) return null;
  const inDays = Math.floor(minute / DAY_MIN);
  const rest = minute - inDays * DAY_MIN;
  const time = `${String(Math.floor(rest / 60)).padStart(2, "0")}:${String(rest % 60).padStart(2, "0")}`;
  const date = dateAfter(today, inDays);
  return { day: dayAt(weekdayOf(date)), date, time, inDays };
}

function dayAt(index: number): Day {
  return DAYS[((index % 7) + 7) % 7] as Day;
}

/** Returns the date and time in `timeZone`. Monday is weekday 0. */
export function local(at: Date, timeZone: string): { date: string; weekday: number; minute: number } {
  const parts = new Intl.DateTimeFormat("en-GB", {
    timeZone,
    year: "numeric",
    month: "2-digit",
    day: "2-digit",
    hour: "2-digit",
    minute: "2-digit",
    hourCycle: "h23",
  }).formatToParts(at);
  const part = (type: string) => parts.find((one) => one.type === type)?.value ?? "0";
  const date = `${part("year")}-${part("month")}-${part("day")}`;
  return { date, weekday: weekdayOf(date), minute: Number(part("hour")) * 60 + Number(part("minute")) };
}

/** "Open until 6:00 PM", "Closed now. Opens tomorrow at 8:00 AM". */
export function inWords({ open, next }: OpenNow, clock: (time: string) => string = fieldClock): string {
  if (!next) return open ? "Open 24/7" : "Closed for the next two weeks";
  const time = clock(next.time);
  return open
    ? `Open until ${dayWord(next, "")}${time}`
    : `Closed now. Opens ${dayWord(next, "today at ")}${time}`;
}

function dayWord({ day, date, inDays }: NonNullable<OpenNow["next"]>, today: string): string {
  if (inDays === 0) return today;
  if (inDays === 1) return "tomorrow at ";
  if (inDays < 7) return `${dayName(day)} at `;
  return `${new Date(date).toLocaleDateString(locale(), { day: "numeric", month: "long", timeZone: "UTC" })} at `;
}
