/** Edits the weekly business hours. */
import { Button } from "../../ui/button.tsx";
import { Section } from "../../ui/section.tsx";
import { Switch } from "../../ui/switch.tsx";
import { DayRow } from "./day-row.tsx";
import type { Draft } from "./draft.ts";
import { allDay, DAYS, type Day, nextSlot, type Slot, WORKDAYS } from "./hours.ts";
import styles from "./week.module.css";

interface Props {
  draft: Draft;
  errors: ReadonlyMap<string, string>;
  canWrite: boolean;
  onChange: (draft: Draft) => void;
}

export function WeekEditor({ draft, errors, canWrite, onChange }: Props) {
  const { alwaysOpen, hours } = draft;
  const { week } = hours;
  const locked = alwaysOpen || !canWrite;

  const setSlots = (slots: readonly Slot[], days: readonly Day[]) => {
    const changed = Object.fromEntries(days.map((day) => [day, slots]));
    onChange({ ...draft, hours: { ...hours, week: { ...week, ...changed } } });
  };
  const defaultSlots = DAYS.map((day) => week[day]).find((slots) => slots.length > 0) ?? [nextSlot([])];

  return (
    <Section
      title="Business hours"
      anchor="week"
      actions={
        canWrite && (
          <Button
            variant="quiet"
            className={styles.copy}
            disabled={alwaysOpen}
            onClick={() => setSlots(week.monday, WORKDAYS)}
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
              alwaysOpen ? "Turn this off to set hours and holidays." : "Customers will see you as open 24/7."
            }
            checked={alwaysOpen}
            disabled={!canWrite}
            onChange={(on) => onChange({ ...draft, alwaysOpen: on })}
          />
        </li>

        {DAYS.map((day) => (
          <DayRow
            key={day}
            day={day}
            slots={alwaysOpen ? allDay() : week[day]}
            defaultSlots={defaultSlots}
            errors={errors}
            locked={locked}
            onChange={(slots, days = [day]) => setSlots(slots, days)}
          />
        ))}
      </ul>
    </Section>
  );
}
