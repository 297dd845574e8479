/** A radio group, shown as a segmented control or as cards with descriptions. */
import { useId } from "react";
import { Icon, type IconName } from "./icon.tsx";
import styles from "./radio-group.module.css";

export interface Option<Id extends string> {
  id: Id;
  label: string;
  hint?: string;
  icon?: IconName;
}

interface Props<Id extends string> {
  label: string;
  hint?: string;
  options: readonly Option<Id>[];
  value: Id;
  onChange: (id: Id) => void;
  variant?: "segments" | "cards";
  disabled?: boolean;
  error?: string | undefined;
}

export function RadioGroup<Id extends string>(props: Props<Id>) {
  const { label, hint, options, value, onChange, variant = "segments", disabled = false, error } = props;
  const id = useId();
  return (
    <fieldset
      className={styles.group}
      disabled={disabled}
      aria-describedby={error ? `${id}-error` : undefined}
    >
      <legend className={styles.legend}>{label}</legend>
      <div className={styles[variant]}>
        {options.map((option) => (
          <label key={option.id} className={variant === "cards" ? styles.card : styles.segment}>
            <input
              className={styles.input}
              type="radio"
              name={id}
              checked={option.id === value}
              onChange={() => onChange(option.id)}
              aria-describedby={option.hint ? `${id}-${option.id}` : undefined}
            />
            {option.icon && <Icon name={option.icon} size={17} />}
            <span>{option.label}</span>
            {option.hint && (
              <span id={`${id}-${option.id}`} className={styles.hint}>
                {option.hint}
              </span>
            )}
          </label>
        ))}
      </div>
      {hint && <p className="hint">{hint}</p>}
      {error && (
        <p id={`${id}-error`} className="field-error">
          {error}
        </p>
      )}
    </fieldset>
  );
}
