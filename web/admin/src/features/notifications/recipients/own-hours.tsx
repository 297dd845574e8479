/** A recipient's quiet hours: the business default or a custom schedule. */
import { useState } from "react";
import { Choice } from "../../../ui/choice.tsx";
import { ownTimeZone } from "../../business/time-zones.ts";
import { type Nights, nightsOf, summary, USUAL, weeklyOf, wrong } from "../settings/nights.ts";
import { NightsForm } from "../settings/nights-form.tsx";
import type { QuietHours } from "../types.ts";

export interface OwnHours {
  value: QuietHours | null;
  /** The form values. Null if the hours vary by day, which this form can't edit. */
  nights: Nights | null;
  faults: ReturnType<typeof wrong>;
  set: (value: QuietHours | null, nights: Nights | null) => void;
}

export function useOwnHours(stored: QuietHours | null | undefined): OwnHours {
  const [hours, setHours] = useState({
    value: stored ?? null,
    nights: stored ? nightsOf(stored.weekly) : null,
  });
  const { value, nights } = hours;
  return {
    ...hours,
    faults: value && nights ? wrong(nights) : {},
    set: (value, nights) => setHours({ value, nights }),
  };
}

interface Props {
  hours: OwnHours;
  pressed: boolean;
  ownLabel?: string;
}

export function OwnHoursField({ hours, pressed, ownLabel = "Custom" }: Props) {
  const { value, nights, faults, set } = hours;
  const type = (next: Nights) =>
    set(value && (Object.keys(wrong(next)).length > 0 ? value : { ...value, weekly: weeklyOf(next) }), next);
  return (
    <>
      <Choice
        label="Quiet hours"
        options={[
          { id: "company", label: "Business default" },
          { id: "own", label: ownLabel },
        ]}
        value={value ? "own" : "company"}
        onChange={(which) =>
          which === "company"
            ? set(null, null)
            : set({ time_zone: ownTimeZone(), weekly: weeklyOf(USUAL) }, USUAL)
        }
      />
      {value && nights && (
        <NightsForm
          hours={value}
          nights={nights}
          faults={pressed ? faults : {}}
          onNights={type}
          onZone={(time_zone) => set({ ...value, time_zone }, nights)}
        />
      )}
      {value && !nights && <p>{summary(value)}</p>}
    </>
  );
}
