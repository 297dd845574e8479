/** Chat counts by day and time, shaded by how many waited over 15 minutes. */
import { Section } from "../../ui/section.tsx";
import { pluralize } from "../notifications/strings.ts";
import styles from "./heatmap.module.css";
import { MetricLink } from "./metric-link.tsx";
import { heatmapShade } from "./stats.ts";
import { cellName, formatCount, formatHourRange, WEEKDAYS } from "./strings.ts";
import type { HeatmapCell } from "./types.ts";

const HOURS = [0, 3, 6, 9, 12, 15, 18, 21];

export function Heatmap({ cells }: { cells: readonly HeatmapCell[] }) {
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
              <th scope="row">{formatHourRange(hour)}</th>
              {WEEKDAYS.map((name, index) => {
                const cell = cells.find(
                  (candidate) => candidate.weekday === index + 1 && candidate.hour === hour,
                );
                return (
                  <td key={name} data-shade={cell && heatmapShade(cell, cells)}>
                    {cell && <CellLink cell={cell} />}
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

function CellLink({ cell: { weekday, hour, chats, over_15_min } }: { cell: HeatmapCell }) {
  const slow = over_15_min > 0 ? `, ${formatCount(over_15_min)} waited over 15 minutes` : "";
  const label = `${cellName(weekday, hour)}: ${pluralize(chats, "chat")}${slow}`;
  return (
    <MetricLink count={chats} filter={{ weekday, hour }} label={label}>
      {formatCount(chats)}
    </MetricLink>
  );
}
