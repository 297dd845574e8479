/** Edits one time range. */
import { useId } from "react";
import { IconButton } from "../../ui/button.tsx";
import fieldStyles from "../../ui/field.module.css";
import { fieldClock, isOvernight, type Slot } from "./hours.ts";
import styles from "./week.module.css";

interface Props {
  day: string;
  slot: Slot;
  error: string | undefined;
  onChange: (slot: Slot) => void;
  /** Undefined if the slot can't be removed. */
  onRemove: (() => void) | undefined;
}

export function SlotEditor({ day, slot, error, onChange, onRemove }: Props) {
  const id = useId();
  const words = error ?? (isOvernight(slot) ? "Ends the next day" : undefined);
  const time = (end: keyof Slot) => (
    <input
      type="time"
      className={`${fieldStyles.control} ${styles.time}`}
      aria-label={`${day} ${end}`}
      aria-invalid={error ? true : undefined}
      aria-describedby={words && id}
      value={slot[end]}
      onChange={({ target }) => onChange({ ...slot, [end]: target.value })}
    />
  );
  return (
    <>
      <div className={styles.times}>
        {time("from")}
        <span aria-hidden="true">to</span>
        {time("to")}
        {onRemove && (
          <IconButton
            icon="close"
            className={styles.remove}
            label={`Remove ${day} ${fieldClock(slot.from)} to ${fieldClock(slot.to)}`}
            onClick={onRemove}
          />
        )}
      </div>
      {words && (
        <p id={id} className={error ? fieldStyles.error : fieldStyles.hint}>
          {words}
        </p>
      )}
    </>
  );
}
