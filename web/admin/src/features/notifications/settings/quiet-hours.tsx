/** Hours during which only urgent texts are sent. */
import { Button } from "../../../ui/button.tsx";
import { Section } from "../../../ui/section.tsx";
import { Switch } from "../../../ui/switch.tsx";
import { ownTimeZone } from "../../business/time-zones.ts";
import type { QuietHours as Hours } from "../types.ts";
import { faultIn } from "./faults.ts";
import styles from "./form.module.css";
import type { Part } from "./form.tsx";
import { type Nights, nightsOf, summary, USUAL, weeklyOf, wrong } from "./nights.ts";
import { NightsForm } from "./nights-form.tsx";

export function QuietHours({ stored, value, set, faults, readOnly, unfinished, setUnfinished }: Part) {
  const hours = value.quiet_hours ?? null;
  const nights = hours && (unfinished ?? nightsOf(hours.weekly));
  const refusal = faultIn(faults, "quiet_hours");
  const choose = (quiet_hours: Hours | null) => {
    setUnfinished(null);
    set({ quiet_hours });
  };
  const type = (next: Nights) => {
    if (Object.keys(wrong(next)).length > 0) setUnfinished(next);
    else if (hours) choose({ ...hours, weekly: weeklyOf(next) });
  };
  return (
    <Section title="Quiet hours" anchor="quiet-hours">
      <div className={styles.fields}>
        <Switch
          label="Pause texts during quiet hours"
          hint="When quiet hours end, waiting chats are combined into one text. Urgent texts are still sent immediately."
          checked={hours !== null}
          disabled={readOnly}
          onChange={(on) =>
            choose(on ? (stored.quiet_hours ?? { time_zone: ownTimeZone(), weekly: weeklyOf(USUAL) }) : null)
          }
        />
        {hours && (readOnly || !nights) && <p>{summary(hours)}</p>}
        {hours && !readOnly && nights && (
          <NightsForm
            hours={hours}
            nights={nights}
            faults={unfinished ? wrong(unfinished) : { ...(refusal && { time: refusal }) }}
            onNights={type}
            onZone={(time_zone) => set({ quiet_hours: { ...hours, time_zone } })}
          />
        )}
        {hours && !readOnly && !nights && (
          <div>
            <Button onClick={() => type(USUAL)}>Use the same hours every day</Button>
          </div>
        )}
      </div>
    </Section>
  );
}
