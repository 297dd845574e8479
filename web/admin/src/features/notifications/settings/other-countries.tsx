/** Additional countries where customers can be texted. */
import { useMemo, useState } from "react";
import { Button } from "../../../ui/button.tsx";
import { SelectField } from "../../../ui/field.tsx";
import { countries } from "../../business/countries.ts";
import { countryName } from "../words.ts";
import styles from "./other-countries.module.css";

const COUNTRIES_MAX = 50;

interface Props {
  own: string | null | undefined;
  chosen: readonly string[];
  readOnly: boolean;
  error: string | undefined;
  onChange: (countries: string[]) => void;
}

export function OtherCountries({ own, chosen, readOnly, error, onChange }: Props) {
  const offered = useMemo(countries, []).filter(({ id }) => id !== own && !chosen.includes(id));
  // Adding needs a button because arrow keys fire a change for every option they pass.
  const [picked, pick] = useState("");
  const add = () => {
    onChange([...chosen, picked]);
    pick("");
  };
  const isFull = chosen.length >= COUNTRIES_MAX;
  return (
    <>
      <SelectField
        label="Other countries"
        hint={`Texts only go to numbers in your country${own ? ` (${countryName(own)})` : ""} and any countries you add. International texts may cost more.`}
        disabled={readOnly || isFull}
        value={picked}
        error={error}
        onChange={({ target }) => pick(target.value)}
      >
        <option value="">
          {isFull ? `Limit of ${COUNTRIES_MAX} countries reached` : "Choose a country…"}
        </option>
        {offered.map(({ id, name }) => (
          <option key={id} value={id}>
            {name}
          </option>
        ))}
      </SelectField>
      <div className={styles.chosen}>
        {picked && (
          <Button small icon="plus" onClick={add}>
            Add {countryName(picked)}
          </Button>
        )}
        {chosen.map((id) => (
          <Button
            key={id}
            small
            icon="close"
            aria-label={`Remove ${countryName(id)}`}
            disabled={readOnly}
            onClick={() => onChange(chosen.filter((other) => other !== id))}
          >
            {countryName(id)}
          </Button>
        ))}
      </div>
    </>
  );
}
