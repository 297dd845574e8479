/** Phone number input, validated by the server as the user types. */

import { Problem } from "@deskbell/core/api/problem.ts";
import { formatPhone } from "@deskbell/core/phone.ts";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { TextField } from "../../../ui/field.tsx";
import { countryName } from "../strings.ts";
import { useDebounced } from "../use-debounced.ts";
import { parsePhone } from "./mutations.ts";

interface Props {
  value: string;
  onChange: (value: string) => void;
  /** Error from the last save attempt. */
  error?: string | undefined;
  /** After submit, incomplete numbers show an error too. */
  submitted: boolean;
  label?: string;
  autoFocus?: boolean;
  required?: boolean;
  /** Set while saving, since a correction would be too late. */
  readOnly?: boolean;
}

const VALIDATE_DEBOUNCE_MS = 350;
const PARTIAL_DIGITS_MAX = 6;

/** The server's reading of a typed number. Both parts are unset until it has answered for this very input. */
export function useParsedPhone(value: string) {
  const debounced = useDebounced(value.trim(), VALIDATE_DEBOUNCE_MS);
  const { data, error } = useQuery({
    queryKey: ["phone", debounced],
    queryFn: ({ signal }) => parsePhone(debounced, signal),
    enabled: debounced !== "",
    staleTime: Number.POSITIVE_INFINITY,
    retry: false,
  });
  return debounced === value.trim() ? { parsed: data, rejection: error } : {};
}

export function PhoneField({
  value,
  onChange,
  error,
  submitted,
  label = "Mobile number",
  autoFocus,
  required = true,
  readOnly,
}: Props) {
  const [blurred, setBlurred] = useState(false);
  const { parsed, rejection } = useParsedPhone(value);

  // Don't show an error while the user is typing the first few digits.
  const canShowError = submitted || blurred || value.replace(/\D/g, "").length > PARTIAL_DIGITS_MAX;
  const isRejected = Problem.is(rejection) && rejection.status === 422;
  const validationError = canShowError && isRejected ? phoneErrorMessage(rejection) : undefined;

  const country = parsed && countryName(parsed.country ?? null);
  const formatted = parsed ? `${formatPhone(parsed.e164)}${country ? ` · ${country}` : ""}` : null;

  return (
    <TextField
      label={label}
      type="tel"
      inputMode="tel"
      autoComplete="tel"
      required={required}
      autoFocus={autoFocus}
      readOnly={readOnly}
      maxLength={64}
      value={value}
      onChange={({ target }) => onChange(target.value)}
      onBlur={() => setBlurred(true)}
      error={error ?? validationError}
      hint={
        <span role="status">{formatted ?? "For international numbers, include + and the country code."}</span>
      }
    />
  );
}

function phoneErrorMessage(rejection: Problem): string {
  return rejection.fields.phone ?? rejection.message;
}
