/** Dates and times in the business's time zone, which shifts follow regardless of the browser's zone. */
import { locale } from "../../ui/locale.ts";
import { toLocalTime } from "../business/open-status.ts";
import { browserTimeZone, zoneLabel } from "../business/time-zones.ts";

export const DAY_MS = 86_400_000;

type Instant = string | number;

const twoDigits = (number: number) => String(number).padStart(2, "0");

export class BusinessClock {
  readonly zone: string;

  constructor(zone: string | null | undefined) {
    this.zone = zone ?? "UTC";
  }

  /** "2026-12-28T08:00", the `datetime-local` input format. */
  toWallTime(at: Instant): string {
    const { date, minute } = toLocalTime(new Date(at), this.zone);
    return `${date}T${twoDigits(Math.floor(minute / 60))}:${twoDigits(minute % 60)}`;
  }

  /** Returns `NaN` for an invalid date. Times skipped or repeated by DST resolve the same way as on the server. */
  toInstant(wall: string): number {
    const asUtc = Date.parse(`${wall}Z`);
    if (!/^2\d{3}-/.test(wall) || Number.isNaN(asUtc)) return Number.NaN;
    const withOffsetOf = (at: number) => asUtc - (Date.parse(`${this.toWallTime(at)}Z`) - at);
    const [before, after] = [withOffsetOf(asUtc - DAY_MS), withOffsetOf(asUtc + DAY_MS)];
    return this.toWallTime(before) !== wall && this.toWallTime(after) === wall ? after : before;
  }

  /** "Dec 28". */
  formatDay(at: Instant): string {
    return this.#format(at, { day: "numeric", month: "short" });
  }

  formatTime(at: Instant): string {
    return this.#format(at, { timeStyle: "short" });
  }

  /** Always in English, to match words like "tomorrow". */
  formatWeekday(at: Instant, length: "long" | "short" = "long"): string {
    return new Date(at).toLocaleDateString("en", { weekday: length, timeZone: this.zone });
  }

  /** "Mon Dec 28, 8:00 AM". */
  formatDateTime(at: Instant): string {
    return `${this.formatWeekday(at, "short")} ${this.formatDay(at)}, ${this.formatTime(at)}`;
  }

  /** After "until": "5:00 PM", "tomorrow at 8:00 AM", "Monday at 8:00 AM", "Jan 4 at 8:00 AM". */
  formatUpcoming(at: Instant, now: number): string {
    const midnight = (value: Instant) => Date.parse(this.toWallTime(value).slice(0, 10));
    const days = (midnight(at) - midnight(now)) / DAY_MS;
    if (days <= 0) return this.formatTime(at);
    return `${days === 1 ? "tomorrow" : days < 7 ? this.formatWeekday(at) : this.formatDay(at)} at ${this.formatTime(at)}`;
  }

  /** Returns a suffix like " (New York time)" if the browser's local time differs. */
  zoneSuffix(now: number): string {
    const matchesBrowser = new BusinessClock(browserTimeZone()).toWallTime(now) === this.toWallTime(now);
    return matchesBrowser ? "" : ` (${zoneLabel(this.zone)})`;
  }

  #format(at: Instant, options: Intl.DateTimeFormatOptions): string {
    return new Date(at).toLocaleString(locale(), { ...options, timeZone: this.zone });
  }
}
