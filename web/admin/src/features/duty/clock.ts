/** Dates and times in the business's time zone, which shifts follow regardless of the browser's zone. */
import { locale } from "../../ui/locale.ts";
import { local } from "../business/open-now.ts";
import { ownTimeZone, zoneLabel } from "../business/time-zones.ts";

export const DAY_MS = 86_400_000;

type Instant = string | number;

const twoDigits = (number: number) => String(number).padStart(2, "0");

export class CompanyClock {
  readonly zone: string;

  constructor(zone: string | null | undefined) {
    this.zone = zone ?? "UTC";
  }

  /** "2026-12-28T08:00", the `datetime-local` input format. */
  wall(at: Instant): string {
    const { date, minute } = local(new Date(at), this.zone);
    return `${date}T${twoDigits(Math.floor(minute / 60))}:${twoDigits(minute % 60)}`;
  }

  /** Returns `NaN` for an invalid date. Times skipped or repeated by DST resolve the same way as on the server. */
  instant(wall: string): number {
    const shown = Date.parse(`${wall}Z`);
    if (!/^2\d{3}-/.test(wall) || Number.isNaN(shown)) return Number.NaN;
    const withOffsetOf = (at: number) => shown - (Date.parse(`${this.wall(at)}Z`) - at);
    const [before, after] = [withOffsetOf(shown - DAY_MS), withOffsetOf(shown + DAY_MS)];
    return this.wall(before) !== wall && this.wall(after) === wall ? after : before;
  }

  /** "Dec 28". */
  day(at: Instant): string {
    return this.#words(at, { day: "numeric", month: "short" });
  }

  time(at: Instant): string {
    return this.#words(at, { timeStyle: "short" });
  }

  /** Always in English, to match words like "tomorrow". */
  weekday(at: Instant, length: "long" | "short" = "long"): string {
    return new Date(at).toLocaleDateString("en", { weekday: length, timeZone: this.zone });
  }

  /** "Mon Dec 28, 8:00 AM". */
  exactly(at: Instant): string {
    return `${this.weekday(at, "short")} ${this.day(at)}, ${this.time(at)}`;
  }

  /** After "until": "5:00 PM", "tomorrow at 8:00 AM", "Monday at 8:00 AM", "Jan 4 at 8:00 AM". */
  coming(at: Instant, now: number): string {
    const midnight = (one: Instant) => Date.parse(this.wall(one).slice(0, 10));
    const days = (midnight(at) - midnight(now)) / DAY_MS;
    if (days <= 0) return this.time(at);
    return `${days === 1 ? "tomorrow" : days < 7 ? this.weekday(at) : this.day(at)} at ${this.time(at)}`;
  }

  /** Returns a suffix like " (New York time)" if the browser's local time differs. */
  where(now: number): string {
    const isOwn = new CompanyClock(ownTimeZone()).wall(now) === this.wall(now);
    return isOwn ? "" : ` (${zoneLabel(this.zone)})`;
  }

  #words(at: Instant, how: Intl.DateTimeFormatOptions): string {
    return new Date(at).toLocaleString(locale(), { ...how, timeZone: this.zone });
  }
}
