/** Color input with presets, the native picker, and a hex field. */
import { useId } from "react";
import { TextField } from "../../ui/field.tsx";
import styles from "./colour-field.module.css";
import { isColour, longForm, PRESETS } from "./colours.ts";

interface Props {
  value: string;
  error: string | undefined;
  onChange: (colour: string) => void;
}

export function ColourField({ value, error, onChange }: Props) {
  const id = useId();
  return (
    <div className={styles.colour}>
      <fieldset className={styles.swatches}>
        <legend className={styles.legend}>Color</legend>
        {PRESETS.map(({ colour, name }) => (
          <label key={colour} className={styles.swatch} style={{ backgroundColor: colour }} title={name}>
            <input
              type="radio"
              name={id}
              aria-label={name}
              checked={longForm(value) === colour && isColour(value)}
              onChange={() => onChange(colour)}
            />
          </label>
        ))}
      </fieldset>
      <div className={styles.own}>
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
          value={longForm(value)}
          onChange={(event) => onChange(event.target.value)}
        />
      </div>
    </div>
  );
}
