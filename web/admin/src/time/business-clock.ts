/**
 * Dates and times in the business's time zone, which shifts follow regardless of the browser's zone.
 * Import this only from lazily loaded code, to keep the date library out of the initial bundle.
 */

import { dateOf, daysBetween, MINUTE_MS } from "@deskbell/core/time/calendar.ts";
import { formatDay, formatTime, formatWeekday, type Instant } from "@deskbell/core/time/format.ts";
import { fromDate, parseDateTime } from "@internationalized/date";
import { zoneAbbreviation, zoneLabel } from "./zones.ts";

export class BusinessClock {
  readonly zone: string;

  constructor(zone: string | null | undefined) {
    this.zone = zone ?? "UTC";
  }

  /** A wall-clock timestamp, as defined in `calendar.ts`. */
  toWallClock(at: Instant): number {
    const instant = new Date(at);
    return instant.getTime() + fromDate(instant, this.zone).offset;
  }

  /** "2026-12-28". */
  toDate(at: Instant): string {
    return dateOf(this.toWallClock(at));
  }

  /** "2026-12-28T08:00", the `datetime-local` input format. */
  toWallTime(at: Instant): string {
    return new Date(this.toWallClock(at)).toISOString().slice(0, 16);
  }

  /** Returns `NaN` for an invalid date. Times skipped or repeated by DST resolve the same way as on the server. */
  toInstant(wall: string): number {
    // Date inputs report years like 0002 while the user is typing.
    if (!/^2\d{3}-/.test(wall)) {
      return Number.NaN;
    }
    try {
      return parseDateTime(wall).toDate(this.zone, "compatible").getTime();
    } catch {
      return Number.NaN;
    }
  }

  /** "Dec 28". */
  formatDay(at: Instant): string {
    return formatDay(at, this.zone);
  }

  /** "11:06 AM", or "11:06 AM PST" if the browser's local time differs. */
  formatTime(at: Instant): string {
    const time = formatTime(at, this.zone);
    return this.matchesBrowser(at) ? time : `${time} ${zoneAbbreviation(this.zone, at)}`;
  }

  formatWeekday(at: Instant, length: "long" | "short" = "long"): string {
    const name = formatWeekday(at, this.zone);
    return length === "short" ? name.slice(0, 3) : name;
  }

  /** "Mon Dec 28, 8:00 AM". */
  formatDateTime(at: Instant): string {
    return `${this.formatWeekday(at, "short")} ${this.formatDay(at)}, ${this.formatTime(at)}`;
  }

  /** After "until": "5:00 PM", "tomorrow at 8:00 AM", "Monday at 8:00 AM", "Jan 4 at 8:00 AM". */
  formatUpcoming(at: Instant, now: number): string {
    const days = daysBetween(this.toDate(now), this.toDate(at));
    if (days <= 0) {
      return this.formatTime(at);
    }
    if (days === 1) {
      return `tomorrow at ${this.formatTime(at)}`;
    }

    const day = days < 7 ? this.formatWeekday(at) : this.formatDay(at);
    return `${day} at ${this.formatTime(at)}`;
  }

  /** Returns a suffix like " (New York time)" if the browser's local time differs. */
  zoneSuffix(now: number): string {
    return this.matchesBrowser(now) ? "" : ` (${zoneLabel(this.zone)})`;
  }

  private matchesBrowser(at: Instant): boolean {
    const instant = new Date(at);
    return fromDate(instant, this.zone).offset === -instant.getTimezoneOffset() * MINUTE_MS;
  }
}
