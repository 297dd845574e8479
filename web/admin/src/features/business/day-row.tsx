/** Edits the business hours for one day. */
import { useState } from "react";
import { buttonClass } from "../../ui/button.tsx";
import { Icon } from "../../ui/icon.tsx";
import { MenuButton } from "../../ui/menu-button.tsx";
import { Switch } from "../../ui/switch.tsx";
import {
  allDay,
  DAYS,
  type Day,
  dayName,
  isAllDay,
  nextSlot,
  SLOTS_PER_DAY_MAX,
  type Slot,
  WORKDAYS,
} from "./hours.ts";
import pageStyles from "./page.module.css";
import { SlotEditor } from "./slot-editor.tsx";
import styles from "./week.module.css";

interface Props {
  day: Day;
  slots: readonly Slot[];
  /** The slots to use when the day is first turned on. */
  defaultSlots: readonly Slot[];
  errors: ReadonlyMap<string, string>;
  locked: boolean;
  onChange: (slots: readonly Slot[], days?: readonly Day[]) => void;
}

export function DayRow(props: Props) {
  const { day, slots, defaultSlots, errors, locked, onChange } = props;
  const [previous, setPrevious] = useState<readonly Slot[] | null>(null);
  const name = dayName(day);
  const isOpen = slots.length > 0;

  const toggle = (on: boolean) => {
    if (!on) {
      setPrevious(slots);
    }
    onChange(on ? (previous ?? defaultSlots) : []);
  };

  return (
    <li className={styles.day}>
      <span className={styles.name}>{name}</span>
      {!locked && <DayMenu {...props} />}
      {isOpen && !isOpenAllDay(slots) ? (
        <div className={styles.slots}>
          {slots.map((slot, index) => (
            <SlotEditor
              // biome-ignore lint/suspicious/noArrayIndexKey: slots have no other identity while they are edited
              key={index}
              day={name}
              slot={slot}
              error={errors.get(`${day}.${index}`)}
              onChange={(next) => onChange(slots.with(index, next))}
              onRemove={index > 0 && !locked ? () => onChange(slots.toSpliced(index, 1)) : undefined}
            />
          ))}
        </div>
      ) : (
        <span className={styles.state}>{isOpen ? "All day" : "Closed"}</span>
      )}
      <div className={styles.switch}>
        <Switch
          label={<span className="unseen">Open on {name}</span>}
          checked={isOpen}
          disabled={locked}
          onChange={toggle}
        />
      </div>
    </li>
  );
}

function DayMenu({ day, slots, onChange }: Props) {
  const isFullDay = isOpenAllDay(slots);
  const existing = isFullDay ? [] : slots;

  return (
    <MenuButton
      className={`${buttonClass("icon")} ${pageStyles.subtle} ${styles.more}`}
      label={`More actions for ${dayName(day)}`}
      entries={[
        [
          {
            icon: "plus",
            label: existing.length === 0 ? "Set hours" : "Add hours",
            disabled: slots.length >= SLOTS_PER_DAY_MAX,
            run: () => onChange([...existing, nextSlot(existing)]),
          },
          { icon: "sun", label: "All day", disabled: isFullDay, run: () => onChange(allDay()) },
        ],
        [
          { icon: "copy", label: "Copy to all weekdays", run: () => onChange(slots, WORKDAYS) },
          { icon: "copy", label: "Copy to every day", run: () => onChange(slots, DAYS) },
        ],
      ]}
    >
      <Icon name="more" />
    </MenuButton>
  );
}

function isOpenAllDay(slots: readonly Slot[]): boolean {
  return slots.length === 1 && slots.every(isAllDay);
}
