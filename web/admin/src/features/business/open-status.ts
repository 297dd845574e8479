/** Computes whether the business is open and when that next changes, so users can check their hours. */
import { locale } from "../../ui/locale.ts";
import { addDays, weekdayIndex } from "./holidays.ts";
import { DAYS, type Day, dayName, formatInputTime, type Hours, toMinuteRange } from "./hours.ts";

export interface OpenStatus {
  open: boolean;
  /** The next change, in local time: `{ day: "monday", date: "2026-11-23", time: "08:00", inDays: 1 }`. */
  next: { day: Day; date: string; time: string; inDays: number } | null;
}

const MINUTES_PER_DAY = 24 * 60;
const LOOK_AHEAD_DAYS = 15;

export function getOpenStatus(hours: Hours, at: Date): OpenStatus {
  const { date, weekday, minute } = toLocalTime(at, hours.timeZone);
  const spans = spansAround(hours, date, weekday);
  const current = spans.find(({ begin, end }) => begin <= minute && minute < end);
  if (!current) {
    const later = spans.map(({ begin }) => begin).filter((begin) => begin > minute);
    return { open: false, next: toTransition(Math.min(...later), date) };
  }
  let { end } = current;
  for (const { begin, end: nextEnd } of spans) if (begin <= end && nextEnd > end) end = nextEnd;
  return { open: true, next: toTransition(end, date) };
}

/** Returns the sorted slots from yesterday onward, in minutes since the start of today. */
function spansAround(hours: Hours, today: string, weekday: number): { begin: number; end: number }[] {
  const spans: { begin: number; end: number }[] = [];
  for (let offset = -1; offset <= LOOK_AHEAD_DAYS; offset += 1) {
    if (hours.holidays.includes(addDays(today, offset))) continue;
    for (const slot of hours.week[dayAt(weekday + offset)]) {
      const { begin, end } = toMinuteRange(slot);
      spans.push({ begin: begin + offset * MINUTES_PER_DAY, end: end + offset * MINUTES_PER_DAY });
    }
  }
  return spans.sort((a, b) => a.begin - b.begin);
}

function toTransition(minute: number, today: string): OpenStatus["next"] {
  if (!Number.isFinite(minute) || minute >= LOOK_AHEAD_DAYS * MINUTES_PER_DAY) return null;
  const inDays = Math.floor(minute / MINUTES_PER_DAY);
  const rest = minute - inDays * MINUTES_PER_DAY;
  const time = `${String(Math.floor(rest / 60)).padStart(2, "0")}:${String(rest % 60).padStart(2, "0")}`;
  const date = addDays(today, inDays);
  return { day: dayAt(weekdayIndex(date)), date, time, inDays };
}

function dayAt(index: number): Day {
  return DAYS[((index % 7) + 7) % 7] as Day;
}

/** Returns the date and time in `timeZone`. Monday is weekday 0. */
export function toLocalTime(at: Date, timeZone: string): { date: string; weekday: number; minute: number } {
  const parts = new Intl.DateTimeFormat("en-GB", {
    timeZone,
    year: "numeric",
    month: "2-digit",
    day: "2-digit",
    hour: "2-digit",
    minute: "2-digit",
    hourCycle: "h23",
  }).formatToParts(at);
  const part = (type: string) => parts.find((item) => item.type === type)?.value ?? "0";
  const date = `${part("year")}-${part("month")}-${part("day")}`;
  return { date, weekday: weekdayIndex(date), minute: Number(part("hour")) * 60 + Number(part("minute")) };
}

/** "Open until 6:00 PM", "Closed now. Opens tomorrow at 8:00 AM". */
export function formatOpenStatus(
  { open, next }: OpenStatus,
  formatTime: (time: string) => string = formatInputTime,
): string {
  if (!next) return open ? "Open 24/7" : "Closed for the next two weeks";
  const time = formatTime(next.time);
  return open
    ? `Open until ${dayPrefix(next, "")}${time}`
    : `Closed now. Opens ${dayPrefix(next, "today at ")}${time}`;
}

function dayPrefix({ day, date, inDays }: NonNullable<OpenStatus["next"]>, today: string): string {
  if (inDays === 0) return today;
  if (inDays === 1) return "tomorrow at ";
  if (inDays < 7) return `${dayName(day)} at `;
  return `${new Date(date).toLocaleDateString(locale(), { day: "numeric", month: "long", timeZone: "UTC" })} at `;
}
