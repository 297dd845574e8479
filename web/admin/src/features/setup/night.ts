/** The suggested settings for nights, and what they mean at 2 AM. */
import type { Hours } from "../business/hours.ts";
import { formatInputTime } from "../business/hours.ts";
import {
  DEFAULT_SCHEDULE,
  scheduleFromWeekly,
  scheduleToWeekly,
} from "../notifications/settings/quiet-schedule.ts";
import type { QuietHours, Settings } from "../notifications/types.ts";
import type { Routing } from "../routing/types.ts";

const TWO_AM = "02:00";
const DAYS_PER_WEEK = 7;
/** Gives someone who's awake time to reply to the text first. */
export const SUGGESTED_CALL_DELAY_MIN = 3;

/** If so, setup shows the business's own settings instead of suggestions. */
export function hasNightSettings(settings: Settings, { urgent }: Routing): boolean {
  const { hours_confirmed, opening_hours, quiet_hours } = settings;
  return (
    Boolean(hours_confirmed || opening_hours || quiet_hours) || typeof urgent.call_after_min === "number"
  );
}

/** Ends sooner for a business that opens early. */
export function suggestQuietHours({ timeZone, week }: Hours): QuietHours {
  const openings = Object.values(week).flatMap((slots) => slots.map(({ from }) => from));
  const [to = DEFAULT_SCHEDULE.to] = openings
    .filter((time) => time > TWO_AM && time < DEFAULT_SCHEDULE.to)
    .sort();
  return { time_zone: timeZone, weekly: scheduleToWeekly({ ...DEFAULT_SCHEDULE, to }) };
}

export function describeNight(quietHours: QuietHours | null, callAfterMin: number | null): string {
  return `At 2 AM, ${describeRoutine(quietHours)}, and ${describeEmergency(callAfterMin)}.`;
}

function describeRoutine(quietHours: QuietHours | null): string {
  if (!quietHours) {
    return "we'll text you even about a price question";
  }
  const schedule = scheduleFromWeekly(quietHours.weekly);
  const coversEveryNight =
    schedule?.days.length === DAYS_PER_WEEK && schedule.from > schedule.to && schedule.to > TWO_AM;
  return coversEveryNight
    ? `a price question will wait until ${formatInputTime(schedule.to)}`
    : "a price question will follow your quiet hours";
}

function describeEmergency(callAfterMin: number | null): string {
  if (callAfterMin === null) {
    return "for a burst pipe, we'll text you but won't call";
  }
  if (callAfterMin === 0) {
    return "for a burst pipe, we'll text and call you immediately";
  }
  return `for a burst pipe, we'll text you immediately and call if no one responds in ${callAfterMin} minutes`;
}
