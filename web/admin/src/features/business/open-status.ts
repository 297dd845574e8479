/** Computes whether the business is open and when that next changes, so users can check their hours. */

import { addDays, DAY_MS, dateOf, MINUTE_MS, weekdayOf } from "@deskbell/core/time/calendar.ts";
import { locale } from "@deskbell/core/time/locale.ts";
import { BusinessClock } from "../../time/business-clock.ts";
import {
  DAYS,
  type Day,
  dayName,
  formatInputTime,
  type Hours,
  MINUTES_PER_DAY,
  toMinuteRange,
  toTimeString,
} from "./hours.ts";

interface OpenStatus {
  open: boolean;
  /** The next change, in local time: `{ day: "monday", date: "2026-11-23", time: "08:00", inDays: 1 }`. */
  next: { day: Day; date: string; time: string; inDays: number } | null;
}

const LOOK_AHEAD_DAYS = 15;

export function getOpenStatus(hours: Hours, at: Date): OpenStatus {
  const wall = new BusinessClock(hours.timeZone).toWallClock(at.getTime());
  const date = dateOf(wall);
  const minute = Math.floor((wall % DAY_MS) / MINUTE_MS);

  const spans = spansAround(hours, date);
  const current = spans.find(({ begin, end }) => begin <= minute && minute < end);
  if (!current) {
    const later = spans.map(({ begin }) => begin).filter((begin) => begin > minute);
    return { open: false, next: toTransition(Math.min(...later), date) };
  }

  let { end } = current;
  for (const { begin, end: nextEnd } of spans) {
    if (begin <= end && nextEnd > end) {
      end = nextEnd;
    }
  }
  return { open: true, next: toTransition(end, date) };
}

/** Returns the sorted slots from yesterday onward, in minutes since the start of today. */
function spansAround(hours: Hours, today: string): { begin: number; end: number }[] {
  const spans: { begin: number; end: number }[] = [];
  for (let offset = -1; offset <= LOOK_AHEAD_DAYS; offset += 1) {
    const date = addDays(today, offset);
    if (hours.holidays.includes(date)) {
      continue;
    }
    for (const slot of hours.week[dayOf(date)]) {
      const { begin, end } = toMinuteRange(slot);
      spans.push({ begin: begin + offset * MINUTES_PER_DAY, end: end + offset * MINUTES_PER_DAY });
    }
  }
  return spans.sort((a, b) => a.begin - b.begin);
}

function toTransition(minute: number, today: string): OpenStatus["next"] {
  if (!Number.isFinite(minute) || minute >= LOOK_AHEAD_DAYS * MINUTES_PER_DAY) {
    return null;
  }
  const inDays = Math.floor(minute / MINUTES_PER_DAY);
  const date = addDays(today, inDays);
  return { day: dayOf(date), date, time: toTimeString(minute), inDays };
}

function dayOf(date: string): Day {
  return DAYS[weekdayOf(date)] as Day;
}

/** "Open until 6:00 PM", "Closed now. Opens tomorrow at 8:00 AM". */
export function formatOpenStatus(
  { open, next }: OpenStatus,
  formatTime: (time: string) => string = formatInputTime,
): string {
  if (!next) {
    return open ? "Open 24/7" : "Closed for the next two weeks";
  }
  const time = formatTime(next.time);
  return open
    ? `Open until ${dayPrefix(next, "")}${time}`
    : `Closed now. Opens ${dayPrefix(next, "today at ")}${time}`;
}

function dayPrefix({ day, date, inDays }: NonNullable<OpenStatus["next"]>, today: string): string {
  if (inDays === 0) {
    return today;
  }
  if (inDays === 1) {
    return "tomorrow at ";
  }
  if (inDays < 7) {
    return `${dayName(day)} at `;
  }
  return `${new Date(date).toLocaleDateString(locale(), { day: "numeric", month: "long", timeZone: "UTC" })} at `;
}
