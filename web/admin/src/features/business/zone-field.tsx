import { SelectField } from "../../ui/field.tsx";
import { timeZones, zoneGroups } from "./time-zones.ts";

interface Props {
  zone: string;
  onChange: (zone: string) => void;
}

export function ZoneField({ zone, onChange }: Props) {
  return (
    <SelectField label="Time zone" value={zone} onChange={({ target }) => onChange(target.value)}>
      {zoneGroups(timeZones(), zone).map(({ region, zones }) => (
        <optgroup key={region} label={region}>
          {zones.map(({ id, label }) => (
            <option key={id} value={id}>
              {label}
            </option>
          ))}
        </optgroup>
      ))}
    </SelectField>
  );
}
