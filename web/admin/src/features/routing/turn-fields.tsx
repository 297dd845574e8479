/** Fields for the shift schedule and the current shift. */
import { SelectField, TextField } from "../../ui/field.tsx";
import { zoneLabel } from "../business/time-zones.ts";
import { type Editing, nameOf } from "./members.tsx";
import styles from "./page.module.css";
import { changed, givenTo, onWeekday, turnAt } from "./rota.ts";
import type { Turns } from "./types.ts";
import { dayWords, reading, timeWords, WEEKDAYS, weekdayOf } from "./wall-clock.ts";

interface Props extends Editing {
  turns: Turns;
  zone: string | null | undefined;
  /** Only unsaved rotations are summarized here. The schedule below shows saved ones, with time off. */
  isChanged: boolean;
  timeError: string | undefined;
}

export function TurnFields(props: Props) {
  const { group, turns, recipients, readOnly, now, zone, isChanged, timeError, onChange } = props;
  const { members } = group;
  if (members.length === 0) return null;
  const set = (next: Turns) => onChange(changed(group, { turns: next }, now));
  const { place, until } = turnAt(turns, members.length, now);
  const name = (at: number) => <bdi>{nameOf(members[at % members.length], recipients)}</bdi>;
  return (
    <>
      <div className={styles.fields}>
        <SelectField
          label="Shift frequency"
          disabled={readOnly}
          value={turns.every}
          onChange={({ target }) =>
            set(
              target.value === "day" ? { ...turns, every: "day" } : onWeekday({ ...turns, every: "week" }, 0),
            )
          }
        >
          <option value="week">Weekly</option>
          <option value="day">Daily</option>
        </SelectField>
        {turns.every === "week" && (
          <SelectField
            label="On"
            disabled={readOnly}
            value={weekdayOf(reading(turns.since))}
            onChange={({ target }) => set(onWeekday(turns, Number(target.value)))}
          >
            {WEEKDAYS.map((day, index) => (
              <option key={day} value={index}>
                {day}
              </option>
            ))}
          </SelectField>
        )}
        <TextField
          label="At"
          type="time"
          readOnly={readOnly}
          value={turns.at}
          error={timeError}
          onChange={({ target }) => set({ ...turns, at: target.value })}
        />
        <SelectField
          label="Current shift"
          disabled={readOnly}
          value={members[place]}
          onChange={({ target }) => onChange(givenTo(group, target.value, now))}
        >
          {members.map((id) => (
            <option key={id} value={id}>
              {nameOf(id, recipients)}
            </option>
          ))}
        </SelectField>
      </div>
      <p role="status">
        {isChanged && turns.at && (
          <>
            <b>{name(place)}</b> is on call now, unless they have time off
            {members.length > 1 && (
              <>
                . {name(place + 1)} takes over on {dayWords(until)} at {timeWords(until)},{" "}
                {zoneLabel(zone ?? "UTC")}
              </>
            )}
            .{" "}
          </>
        )}
        Each person gets a text when their shift starts.
      </p>
    </>
  );
}
