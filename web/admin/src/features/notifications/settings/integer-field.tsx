/** Integer input. A native number input would parse "1.000" as 1. */
import { useState } from "react";
import { TextField } from "../../../ui/field.tsx";
import { parseInteger } from "./parse-integer.ts";

interface Props {
  label: string;
  hint?: string;
  /** `NaN` while the input isn't a valid integer. */
  value: number;
  error: string | undefined;
  readOnly: boolean;
  onChange: (value: number) => void;
}

export function IntegerField({ value, onChange, ...rest }: Props) {
  const [input, setInput] = useState("");
  // Undo or another user may have changed the value.
  const matchesInput = Object.is(parseInteger(input), value);

  return (
    <TextField
      {...rest}
      inputMode="numeric"
      autoComplete="off"
      required
      value={matchesInput ? input : String(value)}
      onChange={({ target }) => {
        setInput(target.value);
        onChange(parseInteger(target.value));
      }}
    />
  );
}
