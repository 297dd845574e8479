/** Edits the weekly business hours. */
import { Button } from "../../ui/button.tsx";
import { Section } from "../../ui/section.tsx";
import { Switch } from "../../ui/switch.tsx";
import { DayLine } from "./day-line.tsx";
import type { Draft } from "./draft.ts";
import { allDay, DAYS, type Day, nextSlot, type Slot, WORKDAYS } from "./hours.ts";
import styles from "./week.module.css";

interface Props {
  draft: Draft;
  wrong: ReadonlyMap<string, string>;
  canWrite: boolean;
  onChange: (draft: Draft) => void;
}

export function WeekEditor({ draft, wrong, canWrite, onChange }: Props) {
  const { always, hours } = draft;
  const { week } = hours;
  const locked = always || !canWrite;
  const set = (slots: readonly Slot[], days: readonly Day[]) => {
    const changed = Object.fromEntries(days.map((day) => [day, slots]));
    onChange({ ...draft, hours: { ...hours, week: { ...week, ...changed } } });
  };
  const usual = DAYS.map((day) => week[day]).find((slots) => slots.length > 0) ?? [nextSlot([])];
  return (
    <Section
      title="Business hours"
      anchor="week"
      actions={
        canWrite && (
          <Button
            look="quiet"
            className={styles.copy}
            disabled={always}
            onClick={() => set(week.monday, WORKDAYS)}
          >
            Copy Monday to weekdays
          </Button>
        )
      }
    >
      <ul className="lines">
        <li id="always-open">
          <Switch
            label="Always open"
            hint={
              always ? "Turn this off to set hours and holidays." : "Customers will see you as open 24/7."
            }
            checked={always}
            disabled={!canWrite}
            onChange={(on) => onChange({ ...draft, always: on })}
          />
        </li>

        {DAYS.map((day) => (
          <DayLine
            key={day}
            day={day}
            slots={always ? allDay() : week[day]}
            usual={usual}
            wrong={wrong}
            locked={locked}
            onChange={(slots, days = [day]) => set(slots, days)}
          />
        ))}
      </ul>
    </Section>
  );
}
