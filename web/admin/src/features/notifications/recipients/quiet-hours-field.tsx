/** A recipient's quiet hours: the business default or a custom schedule. */
import { useState } from "react";
import { RadioGroup } from "../../../ui/radio-group.tsx";
import { useBusinessTimeZone } from "../../business/business-time-zone.ts";
import {
  DEFAULT_SCHEDULE,
  formatQuietHours,
  type QuietSchedule,
  scheduleFromWeekly,
  scheduleToWeekly,
  validateSchedule,
} from "../settings/quiet-schedule.ts";
import { QuietScheduleForm } from "../settings/quiet-schedule-form.tsx";
import type { QuietHours } from "../types.ts";

export interface RecipientQuietHours {
  value: QuietHours | null;
  /** The form values. Null if the hours vary by day, which this form can't edit. */
  schedule: QuietSchedule | null;
  errors: ReturnType<typeof validateSchedule>;
  set: (value: QuietHours | null, schedule: QuietSchedule | null) => void;
}

export function useRecipientQuietHours(stored: QuietHours | null | undefined): RecipientQuietHours {
  const [hours, setHours] = useState({
    value: stored ?? null,
    schedule: stored ? scheduleFromWeekly(stored.weekly) : null,
  });
  const { value, schedule } = hours;
  return {
    ...hours,
    errors: value && schedule ? validateSchedule(schedule) : {},
    set: (value, schedule) => setHours({ value, schedule }),
  };
}

interface Props {
  hours: RecipientQuietHours;
  submitted: boolean;
  customLabel?: string;
}

export function QuietHoursField({ hours, submitted, customLabel = "Custom" }: Props) {
  const { value, schedule, errors, set } = hours;
  const businessTimeZone = useBusinessTimeZone();

  const handleChange = (next: QuietSchedule) => {
    const canApply = value && Object.keys(validateSchedule(next)).length === 0;
    set(canApply ? { ...value, weekly: scheduleToWeekly(next) } : value, next);
  };

  return (
    <>
      <RadioGroup
        label="Quiet hours"
        options={[
          { id: "company", label: "Business default" },
          { id: "own", label: customLabel },
        ]}
        value={value ? "own" : "company"}
        onChange={(option) =>
          option === "company"
            ? set(null, null)
            : set(
                { time_zone: businessTimeZone, weekly: scheduleToWeekly(DEFAULT_SCHEDULE) },
                DEFAULT_SCHEDULE,
              )
        }
      />
      {value && schedule && (
        <QuietScheduleForm
          hours={value}
          schedule={schedule}
          errors={submitted ? errors : {}}
          onScheduleChange={handleChange}
          onZoneChange={(time_zone) => set({ ...value, time_zone }, schedule)}
        />
      )}
      {value && !schedule && <p>{formatQuietHours(value)}</p>}
    </>
  );
}
