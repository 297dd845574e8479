/** Edits quiet hours as one time range on selected days. */
import { Checkbox, CheckboxGroup } from "../../../ui/checkbox.tsx";
import { TextField } from "../../../ui/field.tsx";
import { implausibleDuration, isOvernight } from "../../business/hours.ts";
import { TimeZoneField } from "../../business/time-zone-field.tsx";
import type { QuietHours as Hours } from "../types.ts";
import { DAYS, dayName, type QuietSchedule } from "./quiet-schedule.ts";
import styles from "./quiet-schedule-form.module.css";

interface FormProps {
  hours: Hours;
  schedule: QuietSchedule;
  errors: { time?: string; days?: string };
  onScheduleChange: (schedule: QuietSchedule) => void;
  onZoneChange: (zone: string) => void;
}

export function QuietScheduleForm({ hours, schedule, errors, onScheduleChange, onZoneChange }: FormProps) {
  const set = (change: Partial<QuietSchedule>) => onScheduleChange({ ...schedule, ...change });
  const unusualHours = implausibleDuration(schedule);
  const overnightHint = isOvernight(schedule) ? "Next day" : undefined;

  return (
    <>
      <div className={styles.pair}>
        <TextField
          label="From"
          type="time"
          required
          value={schedule.from}
          error={errors.time}
          onChange={({ target }) => set({ from: target.value })}
        />
        <TextField
          label="Until"
          type="time"
          required
          value={schedule.to}
          hint={unusualHours ? `That's ${unusualHours} hours without texts. Check AM and PM.` : overnightHint}
          onChange={({ target }) => set({ to: target.value })}
        />
      </div>
      <CheckboxGroup label="Starts on" error={errors.days}>
        <div className={styles.days}>
          {DAYS.map((day) => (
            <Checkbox
              key={day}
              label={
                <>
                  <span aria-hidden="true">{dayName(day, "short")}</span>
                  <span className="unseen">{dayName(day)}</span>
                </>
              }
              checked={schedule.days.includes(day)}
              onChange={(on) =>
                set({ days: DAYS.filter((other) => (other === day ? on : schedule.days.includes(other))) })
              }
            />
          ))}
        </div>
      </CheckboxGroup>
      <TimeZoneField zone={hours.time_zone} onChange={onZoneChange} />
    </>
  );
}
