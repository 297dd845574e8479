/** Preset and custom scenarios for the routing preview. */
import { SelectField, TextField } from "../../ui/field.tsx";
import { zoneLabel } from "../business/time-zones.ts";
import styles from "./page.module.css";
import { nextDate, reading, timeWords, WEEKDAYS } from "./wall-clock.ts";

const READY = [
  { about: "Burst pipe", weekday: 6, time: "03:00", message: "Burst pipe, water everywhere" },
  { about: "Quote request", weekday: 1, time: "10:00", message: "Could you give me a quote?" },
  { about: "Appointment request", weekday: 4, time: "22:30", message: "Could someone come next week?" },
] as const;

export interface Question {
  /** The preset's name, or null for a custom scenario. */
  ready: string | null;
  date: string;
  time: string;
  message: string;
  page: string;
}

function readyQuestion({ about, weekday, time, message }: (typeof READY)[number], today: number): Question {
  return { ready: about, date: nextDate(weekday, today), time, message, page: "" };
}

export const firstQuestion = (today: number) => readyQuestion(READY[0], today);

interface Props {
  question: Question;
  onChange: (question: Question) => void;
  today: number;
  zone: string;
  hasGroups: boolean;
}

export function Ask({ question, onChange, today, zone, hasGroups }: Props) {
  const typed = (name: "date" | "time" | "message" | "page") => ({
    value: question[name],
    onChange: ({ target }: { target: HTMLInputElement }) => onChange({ ...question, [name]: target.value }),
  });
  return (
    <>
      <SelectField
        label="Scenario"
        value={question.ready ?? ""}
        onChange={({ target }) => {
          const chosen = READY.find(({ about }) => about === target.value);
          onChange(chosen ? readyQuestion(chosen, today) : { ...question, ready: null });
        }}
      >
        {READY.map(({ about, weekday, time }) => (
          <option key={about} value={about}>
            {about}, {WEEKDAYS[weekday]} at {timeWords(reading("2000-01-01", time))}
          </option>
        ))}
        <option value="">Custom scenario…</option>
      </SelectField>
      {question.ready === null && (
        <>
          <div className={styles.fields}>
            <TextField label="Date" type="date" max="2099-12-31" {...typed("date")} />
            <TextField label="Time" type="time" hint={zoneLabel(zone)} {...typed("time")} />
          </div>
          <TextField label="Customer message" autoComplete="off" maxLength={1000} {...typed("message")} />
          {hasGroups && (
            <TextField
              label="Page"
              hint="Optional. For example, /electric."
              autoComplete="off"
              maxLength={2000}
              {...typed("page")}
            />
          )}
        </>
      )}
    </>
  );
}
