/** Hours during which only urgent texts are sent. */

import { Button } from "../../../ui/button.tsx";
import { Section } from "../../../ui/section.tsx";
import { Switch } from "../../../ui/switch.tsx";
import { useBusinessTimeZone } from "../../business/business-time-zone.ts";
import type { QuietHours as Hours } from "../types.ts";
import type { SettingsSectionProps } from "./form.tsx";
import {
  DEFAULT_SCHEDULE,
  formatQuietHours,
  type QuietSchedule,
  scheduleFromWeekly,
  scheduleToWeekly,
  validateSchedule,
} from "./quiet-schedule.ts";
import { QuietScheduleForm } from "./quiet-schedule-form.tsx";
import { findFieldError } from "./validation.ts";

export function QuietHoursSection({
  stored,
  value,
  set,
  errors,
  readOnly,
  invalidSchedule,
  setInvalidSchedule,
}: SettingsSectionProps) {
  const businessTimeZone = useBusinessTimeZone();
  const hours = value.quiet_hours ?? null;
  const schedule = hours && (invalidSchedule ?? scheduleFromWeekly(hours.weekly));
  const serverError = findFieldError(errors, "quiet_hours");

  const setHours = (quiet_hours: Hours | null) => {
    setInvalidSchedule(null);
    set({ quiet_hours });
  };
  const handleScheduleChange = (next: QuietSchedule) => {
    if (Object.keys(validateSchedule(next)).length > 0) {
      setInvalidSchedule(next);
    } else if (hours) {
      setHours({ ...hours, weekly: scheduleToWeekly(next) });
    }
  };

  return (
    <Section title="Quiet hours" anchor="quiet-hours">
      <div className="stack">
        <Switch
          label="Pause texts during quiet hours"
          hint="When quiet hours end, waiting chats are combined into one text. Urgent texts are still sent immediately."
          checked={hours !== null}
          disabled={readOnly}
          onChange={(on) =>
            setHours(
              on
                ? (stored.quiet_hours ?? {
                    time_zone: businessTimeZone,
                    weekly: scheduleToWeekly(DEFAULT_SCHEDULE),
                  })
                : null,
            )
          }
        />
        {hours && (readOnly || !schedule) && <p>{formatQuietHours(hours)}</p>}
        {hours && !readOnly && schedule && (
          <QuietScheduleForm
            hours={hours}
            schedule={schedule}
            errors={
              invalidSchedule
                ? validateSchedule(invalidSchedule)
                : { ...(serverError && { time: serverError }) }
            }
            onScheduleChange={handleScheduleChange}
            onZoneChange={(time_zone) => set({ quiet_hours: { ...hours, time_zone } })}
          />
        )}
        {hours && !readOnly && !schedule && (
          <div>
            <Button onClick={() => handleScheduleChange(DEFAULT_SCHEDULE)}>
              Use the same hours every day
            </Button>
          </div>
        )}
      </div>
    </Section>
  );
}
