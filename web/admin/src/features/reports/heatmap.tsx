/** Chat counts by day and time, shaded by volume, with a badge for slow chats. */
import styles from "./heatmap.module.css";
import { MetricLink, ReportSection } from "./metric-link.tsx";
import { heatmapShade } from "./stats.ts";
import { cellName, formatCount, formatHourRange, WEEKDAYS } from "./strings.ts";
import type { HeatmapCell } from "./types.ts";
import { useBusinessClock } from "./use-business-clock.ts";

const HOURS = [0, 3, 6, 9, 12, 15, 18, 21];

export function Heatmap({ cells }: { cells: readonly HeatmapCell[] }) {
  const zone = useBusinessClock().zoneSuffix(Date.now());
  return (
    <ReportSection title={`Chats by day and time${zone}`} anchor="when">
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
      <small>
        Stronger colors mean more chats. <span className={styles.slow}>Red</span> numbers waited over 15
        minutes.
      </small>
    </ReportSection>
  );
}

function CellLink({ cell: { weekday, hour, chats, slow } }: { cell: HeatmapCell }) {
  const waits = slow > 0 ? `, ${formatCount(slow)} of which waited over 15 minutes` : "";
  // The numbers are adjacent, as they are on screen, so that voice control can find the link.
  const label = `${cellName(weekday, hour)}, chats: ${formatCount(chats)}${waits}`;
  return (
    <MetricLink count={chats} filter={{ weekday, hour }} label={label}>
      {formatCount(chats)} {slow > 0 && <span className={styles.slow}>{formatCount(slow)}</span>}
    </MetricLink>
  );
}
