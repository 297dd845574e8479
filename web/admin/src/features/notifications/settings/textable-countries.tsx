/** Additional countries where customers can be texted. */
import { useMemo, useRef, useState } from "react";
import { Button } from "../../../ui/button.tsx";
import { SelectField } from "../../../ui/field.tsx";
import { useAddOnSubmit } from "../../../ui/use-add-on-submit.ts";
import { listCountries } from "../../business/countries.ts";
import { countryName } from "../strings.ts";
import styles from "./textable-countries.module.css";

const COUNTRIES_MAX = 50;

interface Props {
  homeCountry: string | null | undefined;
  selected: readonly string[];
  readOnly: boolean;
  error: string | undefined;
  onChange: (countries: string[]) => void;
}

export function TextableCountries({ homeCountry, selected, readOnly, error, onChange }: Props) {
  const available = useMemo(listCountries, []).filter(
    ({ id }) => id !== homeCountry && !selected.includes(id),
  );

  // Adding needs a button because arrow keys fire a change for every option they pass.
  const [picked, setPicked] = useState("");
  const add = () => {
    onChange([...selected, picked]);
    setPicked("");
    return true;
  };
  const select = useRef<HTMLSelectElement>(null);
  useAddOnSubmit(select, add);

  const isFull = selected.length >= COUNTRIES_MAX;
  return (
    <>
      <SelectField
        ref={select}
        label="Other countries"
        hint={`Texts only go to numbers in your country${homeCountry ? ` (${countryName(homeCountry)})` : ""} and any countries you add. International texts may cost more.`}
        disabled={readOnly || isFull}
        value={picked}
        error={error}
        onChange={({ target }) => setPicked(target.value)}
      >
        <option value="">
          {isFull ? `Limit of ${COUNTRIES_MAX} countries reached` : "Choose a country…"}
        </option>
        {available.map(({ id, name }) => (
          <option key={id} value={id}>
            {name}
          </option>
        ))}
      </SelectField>
      <div className={`buttons ${styles.chosen}`}>
        {picked && (
          <Button small icon="plus" onClick={add}>
            Add {countryName(picked)}
          </Button>
        )}
        {selected.map((id) => (
          <Button
            key={id}
            small
            icon="close"
            aria-label={`Remove ${countryName(id)}`}
            disabled={readOnly}
            onClick={() => onChange(selected.filter((other) => other !== id))}
          >
            {countryName(id)}
          </Button>
        ))}
      </div>
    </>
  );
}
