/** A table of response times, with one row per group of chats. */
import { MetricLink } from "./metric-link.tsx";
import styles from "./stats-table.module.css";
import { formatCount, formatDuration } from "./strings.ts";
import type { MetricFilter, ResponseStats } from "./types.ts";

export interface StatsRow {
  name: string;
  filter: MetricFilter;
  stats: ResponseStats;
  /** The number of urgent chats. Adds a column. */
  urgent?: number;
}

export function StatsTable({ heading, rows }: { heading: string; rows: readonly StatsRow[] }) {
  const columns = [
    "Chats",
    ...(rows[0]?.urgent === undefined ? [] : ["Urgent"]),
    "Median",
    "9 in 10",
    "Over 15m",
  ];

  return (
    <table className={styles.table}>
      <thead>
        <tr>
          {[heading, ...columns].map((column) => (
            <th key={column} scope="col">
              {column}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <Row key={JSON.stringify(row.filter)} row={row} />
        ))}
      </tbody>
    </table>
  );
}

function Row({ row: { name, filter, stats, urgent } }: { row: StatsRow }) {
  const cell = (text: string, meaning: string, count: number, narrower?: MetricFilter) => (
    <td>
      <MetricLink count={count} filter={{ ...filter, ...narrower }} label={`${name}, ${meaning}: ${text}`}>
        {text}
      </MetricLink>
    </td>
  );
  const duration = (seconds: number | null, meaning: string) =>
    cell(seconds === null ? "–" : formatDuration(seconds), meaning, stats.replied, { reached: "answered" });

  return (
    <tr>
      <th scope="row">
        <bdi>{name}</bdi>
      </th>
      {cell(formatCount(stats.chats), "chats", stats.chats)}
      {urgent !== undefined && cell(formatCount(urgent), "urgent chats", urgent, { was_urgent: true })}
      {duration(stats.median_s, "median first response")}
      {duration(stats.p90_s, "9 in 10 replies within")}
      {cell(formatCount(stats.slow), "waited over 15 minutes", stats.slow, { slow: true })}
    </tr>
  );
}
