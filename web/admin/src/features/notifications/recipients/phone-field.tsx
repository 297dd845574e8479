/** Phone number input, validated by the server as the user types. */
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { Problem } from "../../../api/problem.ts";
import { TextField } from "../../../ui/field.tsx";
import { useSettled } from "../settled.ts";
import { countryName, readable } from "../words.ts";
import { parsePhone } from "./changes.ts";

interface Props {
  value: string;
  onChange: (value: string) => void;
  /** Error from the last save attempt. */
  error?: string | undefined;
  /** After submit, incomplete numbers show an error too. */
  pressed: boolean;
  label?: string;
  autoFocus?: boolean;
}

const LOOKED_AT_AFTER_MS = 350;
const FEW_DIGITS = 6;

export function PhoneField({ value, onChange, error, pressed, label = "Mobile number", autoFocus }: Props) {
  const [left, setLeft] = useState(false);
  const looked = useSettled(value.trim(), LOOKED_AT_AFTER_MS);
  const { data, error: refusal } = useQuery({
    queryKey: ["phone", looked],
    queryFn: ({ signal }) => parsePhone(looked, signal),
    enabled: looked !== "",
    staleTime: Number.POSITIVE_INFINITY,
    retry: false,
  });
  const isCurrent = looked === value.trim();
  // Don't show an error while the user is typing the first few digits.
  const mayComplain = pressed || left || value.replace(/\D/g, "").length > FEW_DIGITS;
  const wrong =
    isCurrent && mayComplain && Problem.is(refusal) && refusal.status === 422 ? wordsOf(refusal) : undefined;
  const country = data && countryName(data.country ?? null);
  const good = isCurrent && data ? `${readable(data.e164)}${country ? ` · ${country}` : ""}` : null;
  return (
    <TextField
      label={label}
      type="tel"
      inputMode="tel"
      autoComplete="tel"
      required
      autoFocus={autoFocus}
      maxLength={64}
      value={value}
      onChange={({ target }) => onChange(target.value)}
      onBlur={() => setLeft(true)}
      error={error ?? wrong}
      hint={<span role="status">{good ?? "For international numbers, include + and the country code."}</span>}
    />
  );
}

function wordsOf(refusal: Problem): string {
  return refusal.fields.phone ?? refusal.message;
}
