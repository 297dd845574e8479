import { groupTimeZones, listTimeZones } from "../../time/zones.ts";
import { SelectField } from "../../ui/field.tsx";

interface Props {
  zone: string;
  onChange: (zone: string) => void;
}

export function TimeZoneField({ zone, onChange }: Props) {
  return (
    <SelectField label="Time zone" value={zone} onChange={({ target }) => onChange(target.value)}>
      {groupTimeZones(listTimeZones(), zone).map(({ region, zones }) => (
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
