/** Preset and custom scenarios for the routing preview. */

import { nextDate, WEEKDAYS } from "@deskbell/core/time/calendar.ts";
import { formatLongDay, formatTimeOfDay } from "@deskbell/core/time/format.ts";
import { zoneLabel } from "../../time/zones.ts";
import { SelectField, TextField } from "../../ui/field.tsx";
import styles from "./page.module.css";

const PRESETS = [
  { about: "Burst pipe", weekday: 6, time: "03:00", message: "Burst pipe, water everywhere" },
  { about: "Quote request", weekday: 1, time: "10:00", message: "Could you give me a quote?" },
  { about: "Appointment request", weekday: 4, time: "22:30", message: "Could someone come next week?" },
] as const;

export interface Scenario {
  /** The preset's name, or null for a custom scenario. */
  preset: string | null;
  date: string;
  time: string;
  message: string;
  page: string;
}

function presetScenario(
  { about, weekday, time, message }: (typeof PRESETS)[number],
  today: string,
): Scenario {
  return { preset: about, date: nextDate(weekday, today), time, message, page: "" };
}

export const defaultScenario = (today: string) => presetScenario(PRESETS[0], today);

interface Props {
  scenario: Scenario;
  onChange: (scenario: Scenario) => void;
  today: string;
  zone: string;
  hasGroups: boolean;
}

export function ScenarioFields({ scenario, onChange, today, zone, hasGroups }: Props) {
  const fieldProps = (name: "date" | "time" | "message" | "page") => ({
    value: scenario[name],
    onChange: ({ target }: { target: HTMLInputElement }) => onChange({ ...scenario, [name]: target.value }),
  });

  return (
    <>
      <SelectField
        label="Scenario"
        hint={scenario.preset && formatLongDay(scenario.date, "UTC")}
        value={scenario.preset ?? ""}
        onChange={({ target }) => {
          const chosen = PRESETS.find(({ about }) => about === target.value);
          onChange(chosen ? presetScenario(chosen, today) : { ...scenario, preset: null });
        }}
      >
        {PRESETS.map(({ about, weekday, time }) => (
          <option key={about} value={about}>
            {about}, {WEEKDAYS[weekday]} at {formatTimeOfDay(time)}
          </option>
        ))}
        <option value="">Custom scenario…</option>
      </SelectField>
      {scenario.preset === null && (
        <>
          <div className={styles.fields}>
            <TextField label="Date" type="date" max="2099-12-31" {...fieldProps("date")} />
            <TextField label="Time" type="time" hint={zoneLabel(zone)} {...fieldProps("time")} />
          </div>
          <TextField
            label="Customer message"
            autoComplete="off"
            maxLength={1000}
            {...fieldProps("message")}
          />
          {hasGroups && (
            <TextField
              label="Page"
              hint="Optional. For example, /electric."
              autoComplete="off"
              maxLength={2000}
              {...fieldProps("page")}
            />
          )}
        </>
      )}
    </>
  );
}
