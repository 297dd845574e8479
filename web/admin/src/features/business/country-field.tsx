/** Selects the default country for phone numbers. */
import { useMemo } from "react";
import { SelectField } from "../../ui/field.tsx";
import { listCountries } from "./countries.ts";

interface Props {
  /** `null` uses the server default. */
  country: string | null;
  error?: string | undefined;
  onChange: (country: string | null) => void;
}

export function CountryField({ country, error, onChange }: Props) {
  const options = useMemo(listCountries, []);
  return (
    <SelectField
      label="Country"
      hint="Used for phone numbers entered without a country code."
      error={error}
      value={country ?? ""}
      onChange={({ target }) => onChange(target.value || null)}
    >
      {country === null && <option value="">Server default</option>}
      {options.map(({ id, name }) => (
        <option key={id} value={id}>
          {name}
        </option>
      ))}
    </SelectField>
  );
}
