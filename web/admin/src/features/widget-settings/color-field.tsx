/** Color input with presets, the native picker, and a hex field. */
import { useId } from "react";
import { TextField } from "../../ui/field.tsx";
import styles from "./color-field.module.css";
import { isHexColor, PRESETS, toLongHex } from "./colors.ts";

interface Props {
  value: string;
  error: string | undefined;
  onChange: (color: string) => void;
}

export function ColorField({ value, error, onChange }: Props) {
  const id = useId();
  return (
    <div className={styles.color}>
      <fieldset className={styles.swatches}>
        <legend className={styles.legend}>Color</legend>
        {PRESETS.map(({ colour: color, name }) => (
          <label key={color} className={styles.swatch} style={{ backgroundColor: color }} title={name}>
            <input
              type="radio"
              name={id}
              aria-label={name}
              checked={toLongHex(value) === color && isHexColor(value)}
              onChange={() => onChange(color)}
            />
          </label>
        ))}
      </fieldset>
      <div className={styles.custom}>
        <TextField
          label="Hex code"
          autoComplete="off"
          spellCheck={false}
          maxLength={7}
          value={value}
          error={error}
          onChange={(event) => onChange(event.target.value.trim())}
        />
        <input
          type="color"
          aria-label="Choose a custom color"
          className={styles.picker}
          value={toLongHex(value)}
          onChange={(event) => onChange(event.target.value)}
        />
      </div>
    </div>
  );
}
