/** Lists the dates when the business is closed despite its weekly hours. */
import { useState } from "react";
import { Button, IconButton } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { Section } from "../../ui/section.tsx";
import { useNow } from "../../ui/time.tsx";
import { HolidayForm } from "./holiday-form.tsx";
import { datesInWords, daysInWords, stretches } from "./holidays.ts";
import type { Hours } from "./hours.ts";
import { local } from "./open-now.ts";
import styles from "./page.module.css";

interface Props {
  hours: Hours;
  canWrite: boolean;
  onChange: (hours: Hours) => void;
}

export function HolidaysSection({ hours, canWrite, onChange }: Props) {
  const [adding, setAdding] = useState(false);
  const { date: today } = local(new Date(useNow()), hours.timeZone);
  const coming = hours.holidays.filter((one) => one >= today);
  const past = hours.holidays.length - coming.length;
  const drop = (gone: (one: string) => boolean) =>
    onChange({ ...hours, holidays: hours.holidays.filter((one) => !gone(one)) });

  return (
    <Section
      title="Holidays"
      anchor="holidays"
      text={coming.length === 0 && "No upcoming holidays. Add dates when you're closed all day."}
      actions={canWrite && <IconButton icon="plus" label="Add holiday" onClick={() => setAdding(true)} />}
    >
      {hours.holidays.length > 0 && (
        <ul className="lines">
          {stretches(coming).map((stretch) => (
            <li key={stretch.first} className="flush">
              <span className={styles.words}>
                {datesInWords(stretch)}
                <small>{daysInWords(stretch)}</small>
              </span>
              {canWrite && (
                <IconButton
                  icon="close"
                  className={styles.shy}
                  label={`Remove ${datesInWords(stretch)}`}
                  onClick={() => drop((one) => stretch.first <= one && one <= stretch.last)}
                />
              )}
            </li>
          ))}
          {past > 0 && (
            <li className="flush">
              <small className={styles.words}>{past === 1 ? "1 past date" : `${past} past dates`}</small>
              {canWrite && (
                <Button look="grey" onClick={() => drop((one) => one < today)}>
                  Remove <span className="unseen">past dates</span>
                </Button>
              )}
            </li>
          )}
        </ul>
      )}
      <Dialog open={adding} onOpenChange={setAdding} title="Add holiday">
        <HolidayForm
          dates={hours.holidays}
          today={today}
          onAdd={(holidays) => onChange({ ...hours, holidays })}
          onClose={() => setAdding(false)}
        />
      </Dialog>
    </Section>
  );
}
