/** Chat counts by day and time, shaded by how many waited over 15 minutes. */
import { Section } from "../../ui/section.tsx";
import { counted } from "../notifications/words.ts";
import { shadeOf } from "./sums.ts";
import { ToChats } from "./to-chats.tsx";
import type { Cell } from "./types.ts";
import styles from "./week.module.css";
import { cellName, figure, hoursFrom, WEEKDAYS } from "./words.ts";

const HOURS = [0, 3, 6, 9, 12, 15, 18, 21];

export function Week({ cells }: { cells: readonly Cell[] }) {
  return (
    <Section title="Chats by day and time" anchor="when">
      <table className={styles.week}>
        <thead>
          <tr>
            <th scope="col">
              <span className="unseen">Hours</span>
            </th>
            {WEEKDAYS.map((name) => (
              <th key={name} scope="col" abbr={name}>
                {name.slice(0, 3)}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {HOURS.map((hour) => (
            <tr key={hour}>
              <th scope="row">{hoursFrom(hour)}</th>
              {WEEKDAYS.map((name, index) => {
                const cell = cells.find((one) => one.weekday === index + 1 && one.hour === hour);
                return (
                  <td key={name} data-shade={cell && shadeOf(cell, cells)}>
                    {cell && <Count cell={cell} />}
                  </td>
                );
              })}
            </tr>
          ))}
        </tbody>
      </table>
      <small>Stronger colors mean more customers waited over 15 minutes.</small>
    </Section>
  );
}

function Count({ cell: { weekday, hour, chats, over_15_min } }: { cell: Cell }) {
  const slow = over_15_min > 0 ? `, ${figure(over_15_min)} waited over 15 minutes` : "";
  const label = `${cellName(weekday, hour)}: ${counted(chats, "chat")}${slow}`;
  return (
    <ToChats count={chats} which={{ weekday, hour }} label={label}>
      {figure(chats)}
    </ToChats>
  );
}
