/** Simple quiet hours: one time range on selected days. */
import { fieldClock, isAllDay, slotFromWire, slotToWire } from "../../business/hours.ts";
import type { QuietHours, Slot, Weekly } from "../types.ts";

export const DAYS = [
  "monday",
  "tuesday",
  "wednesday",
  "thursday",
  "friday",
  "saturday",
  "sunday",
] as const satisfies readonly (keyof Weekly)[];
export type Day = (typeof DAYS)[number];

export interface Nights extends Slot {
  /** The days on which quiet hours start. */
  days: readonly Day[];
}

export const USUAL: Nights = { from: "22:00", to: "07:00", days: DAYS };

/** Returns null if the hours vary by day or last all day, which the form can't represent. */
export function nightsOf(weekly: Weekly): Nights | null {
  const days = DAYS.filter((day) => slotsOf(weekly, day).length > 0);
  const first = days[0] && slotsOf(weekly, days[0])[0];
  if (!first || isAllDay(slotFromWire(first))) return null;
  const alike = days.every((day) => {
    const [slot, ...more] = slotsOf(weekly, day);
    return more.length === 0 && slot?.from === first.from && slot.to === first.to;
  });
  return alike ? { ...slotFromWire(first), days } : null;
}

export function weeklyOf({ from, to, days }: Nights): Weekly {
  const slot = slotToWire({ from, to });
  return Object.fromEntries(DAYS.filter((day) => days.includes(day)).map((day) => [day, [slot]]));
}

export function slotsOf(weekly: Weekly, day: Day): readonly Slot[] {
  return weekly[day] ?? [];
}

export function dayName(day: Day, length: "short" | "long" = "long"): string {
  const name = day.charAt(0).toUpperCase() + day.slice(1);
  return length === "short" ? name.slice(0, 3) : name;
}

const range = (slot: Slot) =>
  isAllDay(slotFromWire(slot)) ? "all day" : `${fieldClock(slot.from)} to ${fieldClock(slot.to)}`;

/** "10:00 PM to 7:00 AM, every day, America/Chicago". */
export function summary({ time_zone, weekly }: QuietHours): string {
  const nights = nightsOf(weekly);
  const zone = time_zone.replaceAll("_", " ");
  if (!nights) {
    const days = DAYS.filter((day) => slotsOf(weekly, day).length > 0).map((day) => {
      const slots = slotsOf(weekly, day).map(range);
      return `${dayName(day, "short")} ${slots.join(" and ")}`;
    });
    return `${days.join(", ")}, ${zone}`;
  }
  const days =
    nights.days.length === DAYS.length
      ? "every day"
      : nights.days.map((day) => dayName(day, "short")).join(", ");
  return `${range(nights)}, ${days}, ${zone}`;
}

export function wrong({ from, to, days }: Nights): { time?: string; days?: string } {
  if (!from || !to) return { time: "Enter a start and end time." };
  if (from === to) return { time: "Start and end times must be different. Quiet hours can't last all day." };
  if (days.length === 0) return { days: "Choose at least one day, or turn off quiet hours." };
  return {};
}
