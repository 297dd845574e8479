/** Lists the dates when the business is closed despite its weekly hours. */

import { useState } from "react";
import { BusinessClock } from "../../time/business-clock.ts";
import { useNow } from "../../time/use-now.ts";
import { Button, IconButton } from "../../ui/button.tsx";
import { Dialog } from "../../ui/dialog.tsx";
import { Section } from "../../ui/section.tsx";
import { HolidayForm } from "./holiday-form.tsx";
import { formatDateRange, formatWeekdayRange, groupIntoRanges } from "./holidays.ts";
import type { Hours } from "./hours.ts";
import styles from "./page.module.css";

interface Props {
  hours: Hours;
  canWrite: boolean;
  onChange: (hours: Hours) => void;
}

export function HolidaysSection({ hours, canWrite, onChange }: Props) {
  const [adding, setAdding] = useState(false);
  const today = new BusinessClock(hours.timeZone).toDate(useNow());
  const upcoming = hours.holidays.filter((date) => date >= today);
  const pastCount = hours.holidays.length - upcoming.length;
  const removeDates = (shouldRemove: (date: string) => boolean) =>
    onChange({ ...hours, holidays: hours.holidays.filter((date) => !shouldRemove(date)) });

  return (
    <Section
      title="Holidays"
      anchor="holidays"
      text={upcoming.length === 0 && "No upcoming holidays. Add dates when you're closed all day."}
      actions={canWrite && <IconButton icon="plus" label="Add holiday" onClick={() => setAdding(true)} />}
    >
      {hours.holidays.length > 0 && (
        <ul className="lines">
          {groupIntoRanges(upcoming).map((range) => (
            <li key={range.first} className="flush">
              <span className={styles.text}>
                {formatDateRange(range)}
                <small>{formatWeekdayRange(range)}</small>
              </span>
              {canWrite && (
                <IconButton
                  icon="close"
                  className={styles.subtle}
                  label={`Remove ${formatDateRange(range)}`}
                  onClick={() => removeDates((date) => range.first <= date && date <= range.last)}
                />
              )}
            </li>
          ))}
          {pastCount > 0 && (
            <li className="flush">
              <small className={styles.text}>
                {pastCount === 1 ? "1 past date" : `${pastCount} past dates`}
              </small>
              {canWrite && (
                <Button variant="gray" onClick={() => removeDates((date) => date < today)}>
                  Remove <span className="unseen">past dates</span>
                </Button>
              )}
            </li>
          )}
        </ul>
      )}
      <Dialog open={adding} onClose={() => setAdding(false)} title="Add holiday">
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
