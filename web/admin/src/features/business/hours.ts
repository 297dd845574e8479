/**
 * The editing model and validation for business hours. Times are "HH:MM", as in `<input type="time">`, so the end of
 * the day is "00:00" here and "24:00" in the API.
 */
import type { Schemas } from "@deskbell/api-client/admin";

export const DAYS = ["monday", "tuesday", "wednesday", "thursday", "friday", "saturday", "sunday"] as const;
export type Day = (typeof DAYS)[number];
export const WORKDAYS: readonly Day[] = DAYS.slice(0, 5);

export const dayName = (day: Day) => `${day.charAt(0).toUpperCase()}${day.slice(1)}`;

export interface Slot {
  from: string;
  to: string;
}

export type Week = Record<Day, readonly Slot[]>;

export interface Hours {
  timeZone: string;
  week: Week;
  /** Sorted dates, such as "2026-12-25". */
  holidays: readonly string[];
}

type Wire = Schemas["OpeningHours"];

export const SLOTS_PER_DAY_MAX = 12;
const DAY_MIN = 24 * 60;
const NIGHT_MAX_MIN = 18 * 60;
const ALL_DAY: Slot = { from: "00:00", to: "00:00" };

export function usualHours(timeZone: string): Hours {
  const week = everyDay((day) => (WORKDAYS.includes(day) ? [{ from: "09:00", to: "17:00" }] : []));
  return { timeZone, week, holidays: [] };
}

export function fromWire({ time_zone, weekly, holidays = [] }: Wire): Hours {
  const week = everyDay((day) => (weekly[day] ?? []).map(slotFromWire));
  return { timeZone: time_zone, week, holidays: [...holidays].sort() };
}

export function toWire({ timeZone, week, holidays }: Hours): Wire {
  const weekly = Object.fromEntries(
    DAYS.filter((day) => week[day].length > 0).map((day) => [day, inOrder(week[day]).map(slotToWire)]),
  );
  return { time_zone: timeZone, weekly, holidays: [...holidays] };
}

function everyDay(of: (day: Day) => readonly Slot[]): Week {
  return Object.fromEntries(DAYS.map((day) => [day, of(day)])) as Week;
}

export function slotFromWire({ from, to }: Slot): Slot {
  return { from, to: to === "24:00" ? "00:00" : to };
}

export function slotToWire({ from, to }: Slot): Slot {
  return { from, to: to === "00:00" ? "24:00" : to };
}

function inOrder(slots: readonly Slot[]): readonly Slot[] {
  return [...slots].sort((a, b) => a.from.localeCompare(b.from));
}

/** Whether the slot runs into the next day. Ending at midnight doesn't count. */
export function isOvernight({ from, to }: Slot): boolean {
  return to !== "00:00" && to < from;
}

export function isAllDay({ from, to }: Slot): boolean {
  return from === "00:00" && to === "00:00";
}

/** Suggests a new slot after the day's last one, ending by midnight. */
export function nextSlot(slots: readonly Slot[]): Slot {
  const last = inOrder(slots).at(-1);
  if (!last) return { from: "09:00", to: "17:00" };
  const begin = Math.min(minutes(last.to) + 60, DAY_MIN - 60);
  return { from: clock(begin), to: clock(Math.min(begin + 3 * 60, DAY_MIN)) };
}

export const allDay = (): readonly Slot[] => [{ ...ALL_DAY }];

/** Returns errors keyed by slot ("monday.0") or "week". Slots in `saved` skip the AM/PM plausibility check. */
export function mistakes({ week }: Hours, saved?: Week): ReadonlyMap<string, string> {
  const found = new Map<string, string>();
  for (const day of DAYS) {
    week[day].forEach((slot, index) => {
      const isSaved = saved?.[day].some(({ from, to }) => from === slot.from && to === slot.to);
      const hours = isSaved ? null : unlikelyHours(slot);
      const doubt =
        hours &&
        `That's ${hours} hours, ending the next day. Check AM and PM. If it's correct, end at midnight and add the rest to the next day.`;
      const wrong = mistakeOf(slot) ?? (doubt || clash(week[day], index));
      if (wrong) found.set(`${day}.${index}`, wrong);
    });
  }
  if (DAYS.every((day) => week[day].length === 0))
    found.set("week", "Turn on “Always open” or at least one day.");
  return found;
}

/** Returns the duration in hours if an overnight slot is so long that it's probably a typo, such as "6 PM to 5 PM". */
export function unlikelyHours(slot: Slot): number | null {
  const { begin, end } = span(slot);
  return isOvernight(slot) && end - begin > NIGHT_MAX_MIN ? Math.round((end - begin) / 60) : null;
}

function mistakeOf({ from, to }: Slot): string | null {
  if (!from || !to) return "Enter an opening and a closing time.";
  if (from === to && from !== "00:00")
    return "Opening and closing times are the same. Change one, or choose “All day” from the day's menu.";
  return null;
}

function clash(slots: readonly Slot[], index: number): string | null {
  const mine = span(slots[index] as Slot);
  const isClashing = slots.some((other, at) => {
    if (at >= index || mistakeOf(other)) return false;
    const theirs = span(other);
    return mine.begin < theirs.end && theirs.begin < mine.end;
  });
  return isClashing ? "These hours overlap a time range above. Adjust one of them." : null;
}

/** In minutes since midnight. Overnight slots end after 1,440. */
export function span(slot: Slot): { begin: number; end: number } {
  const begin = minutes(slot.from);
  const end = minutes(slot.to) || DAY_MIN;
  return { begin, end: end > begin ? end : end + DAY_MIN };
}

/** Formats a time to match time inputs, which use the browser's locale instead of the business's. */
export function fieldClock(time: string): string {
  const at = new Date(`2000-01-01T${time}:00Z`);
  return time && at.toLocaleTimeString(undefined, { timeStyle: "short", timeZone: "UTC" });
}

export function minutes(time: string): number {
  const [hours = "0", rest = "0"] = time.split(":");
  return Number(hours) * 60 + Number(rest);
}

function clock(minute: number): string {
  const inDay = minute % DAY_MIN;
  return `${String(Math.floor(inDay / 60)).padStart(2, "0")}:${String(inDay % 60).padStart(2, "0")}`;
}
