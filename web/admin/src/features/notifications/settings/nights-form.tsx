/** Edits quiet hours as one time range on selected days. */
import { Checkbox, Checkboxes } from "../../../ui/checkbox.tsx";
import { TextField } from "../../../ui/field.tsx";
import { isOvernight, unlikelyHours } from "../../business/hours.ts";
import { ZoneField } from "../../business/zone-field.tsx";
import type { QuietHours as Hours } from "../types.ts";
import { DAYS, dayName, type Nights } from "./nights.ts";
import styles from "./nights-form.module.css";

interface FormProps {
  hours: Hours;
  nights: Nights;
  faults: { time?: string; days?: string };
  onNights: (nights: Nights) => void;
  onZone: (zone: string) => void;
}

export function NightsForm({ hours, nights, faults, onNights, onZone }: FormProps) {
  const set = (change: Partial<Nights>) => onNights({ ...nights, ...change });
  const long = unlikelyHours(nights);
  return (
    <>
      <div className={styles.pair}>
        <TextField
          label="From"
          type="time"
          required
          value={nights.from}
          error={faults.time}
          onChange={({ target }) => set({ from: target.value })}
        />
        <TextField
          label="Until"
          type="time"
          required
          value={nights.to}
          hint={
            long
              ? `That's ${long} hours without texts. Check AM and PM.`
              : isOvernight(nights)
                ? "Next day"
                : undefined
          }
          onChange={({ target }) => set({ to: target.value })}
        />
      </div>
      <Checkboxes label="Starts on" error={faults.days}>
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
              checked={nights.days.includes(day)}
              onChange={(on) =>
                set({ days: DAYS.filter((other) => (other === day ? on : nights.days.includes(other))) })
              }
            />
          ))}
        </div>
      </Checkboxes>
      <ZoneField zone={hours.time_zone} onChange={onZone} />
    </>
  );
}
