/** Recent daily usage as a chart and a list. */
import { useState } from "react";
import { Fold } from "../../../ui/fold.tsx";
import { locale } from "../../../ui/locale.ts";
import type { Spend } from "../types.ts";
import { spent } from "../words.ts";
import styles from "./days.module.css";
import { Plot } from "./plot.tsx";

type Day = Spend["days"][number];

export function Days({ days }: { days: readonly Day[] }) {
  const [pointed, point] = useState<number | null>(null);
  const chosen = days[pointed ?? -1];
  const busy = days.filter(({ segments }) => segments > 0);
  return (
    <Fold title="Daily usage">
      <div>
        <Plot days={days} onPoint={point} />
        <small aria-hidden="true">
          {chosen ? `${date(chosen)}: ${spent(chosen)}` : `Last ${days.length} days`}
        </small>
      </div>
      <ul className={styles.list}>
        {busy.toReversed().map((day) => (
          <li key={day.date}>
            <span>{date(day)}</span> <span>{spent(day)}</span>
          </li>
        ))}
      </ul>
    </Fold>
  );
}

function date(day: Day): string {
  const form = { weekday: "short", day: "numeric", month: "short", timeZone: "UTC" } as const;
  return new Date(day.date).toLocaleDateString(locale(), form);
}
