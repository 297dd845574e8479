/** The main figures, each compared with the previous period. */
import styles from "./highlights.module.css";
import { MetricLink } from "./metric-link.tsx";
import { describeChange } from "./stats.ts";
import { formatCount, formatDuration } from "./strings.ts";
import type { MetricFilter, Report, ResponseStats } from "./types.ts";

interface Figure {
  label: string;
  /** The number to compare, or `null` if there's no data. */
  value: (stats: ResponseStats) => number | null;
  format: (value: number, stats: ResponseStats) => string;
  /** Which chats the figure is based on. */
  count: "chats" | "replied" | "slow";
  filter: MetricFilter;
  words: [down: string, up: string];
}

const RESPONSE_TIME = {
  format: formatDuration,
  count: "replied",
  filter: { reached: "answered" },
  words: ["faster", "slower"],
} satisfies Partial<Figure>;

const FIGURES: Figure[] = [
  { ...RESPONSE_TIME, label: "Median first response", value: (stats) => stats.median_s },
  { ...RESPONSE_TIME, label: "9 in 10 replies within", value: (stats) => stats.p90_s },
  {
    label: "Waited over 15 minutes",
    value: ({ slow, chats }) => (chats > 0 ? slow / chats : null),
    format: (_, { slow, chats }) => `${formatCount(slow)} of ${formatCount(chats)}`,
    count: "slow",
    filter: { slow: true },
    words: ["less often", "more often"],
  },
  {
    label: "Chats",
    value: (stats) => stats.chats,
    format: formatCount,
    count: "chats",
    filter: {},
    words: ["fewer", "more"],
  },
];

export function Comparison({ report }: { report: Report }) {
  return (
    <ul className={styles.facts} aria-label="Compared with the previous period">
      {FIGURES.map((figure) => (
        <ComparedFigure key={figure.label} figure={figure} report={report} />
      ))}
    </ul>
  );
}

function ComparedFigure({ figure, report: { totals, previous } }: { figure: Figure; report: Report }) {
  const { label, value, format, count, filter, words } = figure;
  const { from, to, stats } = previous;

  const current = value(totals);
  const before = stats.chats > 0 ? value(stats) : null;
  const change = current !== null && before !== null ? describeChange(current, before, words) : null;
  const tone =
    count === "chats"
      ? undefined
      : { down: "better", up: "worse", none: undefined }[change?.direction ?? "none"];

  return (
    <li>
      <MetricLink count={totals[count]} filter={filter} className={styles.fact}>
        {label} <b>{current === null ? "No replies" : format(current, totals)}</b>
      </MetricLink>
      {change && (
        <span className={styles.change} data-tone={tone}>
          {change.text}
        </span>
      )}
      {before !== null && (
        <MetricLink count={stats[count]} filter={{ ...filter, from, to }} className={styles.more}>
          Previously {format(before, stats)}
        </MetricLink>
      )}
    </li>
  );
}
