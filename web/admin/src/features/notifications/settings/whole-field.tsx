/** Integer input. A native number input would parse "1.000" as 1. */
import { useState } from "react";
import { TextField } from "../../../ui/field.tsx";
import { wholeNumber } from "./whole-number.ts";

interface Props {
  label: string;
  hint?: string;
  /** `NaN` while the input isn't a valid integer. */
  value: number;
  error: string | undefined;
  readOnly: boolean;
  onChange: (value: number) => void;
}

export function WholeField({ value, onChange, ...rest }: Props) {
  const [typed, setTyped] = useState("");
  // Undo or another user may have changed the value.
  const isAsTyped = Object.is(wholeNumber(typed), value);
  return (
    <TextField
      {...rest}
      inputMode="numeric"
      autoComplete="off"
      required
      value={isAsTyped ? typed : String(value)}
      onChange={({ target }) => {
        setTyped(target.value);
        onChange(wholeNumber(target.value));
      }}
    />
  );
}
