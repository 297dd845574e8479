/** Edits one time range. */
import { useId } from "react";
import { IconButton } from "../../ui/button.tsx";
import fieldStyles from "../../ui/field.module.css";
import { formatInputTime, isOvernight, type Slot } from "./hours.ts";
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
  const message = error ?? (isOvernight(slot) ? "Ends the next day" : undefined);

  const renderTimeInput = (field: keyof Slot) => (
    <input
      type="time"
      className={`${fieldStyles.control} ${styles.time}`}
      aria-label={`${day} ${field}`}
      aria-invalid={error ? true : undefined}
      aria-describedby={message && id}
      value={slot[field]}
      onChange={({ target }) => onChange({ ...slot, [field]: target.value })}
    />
  );

  return (
    <>
      <div className={styles.times}>
        {renderTimeInput("from")}
        <span aria-hidden="true">to</span>
        {renderTimeInput("to")}
        {onRemove && (
          <IconButton
            icon="close"
            className={styles.remove}
            label={`Remove ${day} ${formatInputTime(slot.from)} to ${formatInputTime(slot.to)}`}
            onClick={onRemove}
          />
        )}
      </div>
      {message && (
        <p id={id} className={error ? "field-error" : "hint"}>
          {message}
        </p>
      )}
    </>
  );
}
