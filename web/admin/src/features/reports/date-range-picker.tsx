/** Chooses a rolling period, a calendar month, or a custom range. */

import { addDays } from "@deskbell/core/time/calendar.ts";
import { locale } from "@deskbell/core/time/locale.ts";
import { type FormEvent, useState } from "react";
import { Button } from "../../ui/button.tsx";
import { SelectField, TextField } from "../../ui/field.tsx";
import styles from "./page.module.css";
import { PERIODS, type ReportsSearch, rangeError, splitRange } from "./search-params.ts";
import type { DateRange } from "./types.ts";
import { useBusinessClock } from "./use-business-clock.ts";

const MONTHS_LISTED = 13;

interface Props {
  search: ReportsSearch;
  onChange: (search: ReportsSearch) => void;
}

function useToday(): string {
  return useBusinessClock().toDate(Date.now());
}

/** A custom range starts from the dates that are `shown`. */
export function DateRangeSelect({ search, shown, onChange }: Props & { shown: DateRange | undefined }) {
  const today = useToday();
  const months = [today.slice(0, 7)];
  while (months.length < MONTHS_LISTED) {
    months.push(addDays(`${months.at(-1)}-01`, -1).slice(0, 7));
  }
  if (search.month && !months.includes(search.month)) {
    months.push(search.month);
  }

  const choose = (value: string) => {
    if (value === "custom") {
      onChange({ range: `${shown?.from ?? addDays(today, -29)}..${shown?.to ?? today}` });
    } else {
      onChange(months.includes(value) ? { month: value } : { days: Number(value) });
    }
  };

  return (
    <SelectField
      label={<span className="unseen">Date range</span>}
      value={search.range ? "custom" : (search.month ?? search.days)}
      onChange={({ target }) => choose(target.value)}
    >
      {PERIODS.map(({ days, label }) => (
        <option key={days} value={days}>
          {label}
        </option>
      ))}
      <option value="custom">Custom range</option>
      <optgroup label="Months">
        {months.map((month) => (
          <option key={month} value={month}>
            {new Date(month).toLocaleDateString(locale(), {
              month: "long",
              year: "numeric",
              timeZone: "UTC",
            })}
          </option>
        ))}
      </optgroup>
    </SelectField>
  );
}

export function CustomRangeForm({ range, onChange }: { range: string; onChange: Props["onChange"] }) {
  const today = useToday();
  const [dates, setDates] = useState(splitRange(range));
  const [error, setError] = useState<string>();

  const apply = (event: FormEvent) => {
    event.preventDefault();
    setError(rangeError(dates));
    if (!rangeError(dates)) {
      onChange({ range: `${dates.from}..${dates.to}` });
    }
  };

  const field = (name: keyof DateRange) => ({
    type: "date",
    max: today,
    value: dates[name],
    onChange: ({ target }: { target: HTMLInputElement }) => setDates({ ...dates, [name]: target.value }),
  });

  return (
    <form className={styles.range} onSubmit={apply} noValidate>
      <TextField label="Start date" {...field("from")} />
      <TextField label="End date" {...field("to")} />
      <Button type="submit">Apply</Button>
      {error && <p role="alert">{error}</p>}
    </form>
  );
}
