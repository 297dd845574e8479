/** Bar charts for first response time, the notification funnel, and top pages. */
import { Section } from "../../ui/section.tsx";
import styles from "./bar-charts.module.css";
import { MetricLink } from "./metric-link.tsx";
import { FUNNEL_LABELS, formatCount, pageLabel, WAIT_LABELS } from "./strings.ts";
import type { MetricFilter, Report } from "./types.ts";

interface Props {
  report: Report;
}

export function ResponseTimeChart({ report }: Props) {
  const buckets = report.waited.filter(({ waited, chats }) => waited !== "still" || chats > 0);
  const max = Math.max(...buckets.map(({ chats }) => chats));
  return (
    <Section title="First response time">
      <ul className={styles.bars}>
        {buckets.map(({ waited, chats }) => (
          <li key={waited}>
            <Bar label={WAIT_LABELS[waited].label} count={chats} max={max} filter={{ waited }} />
          </li>
        ))}
      </ul>
    </Section>
  );
}

export function FunnelChart({ report: { steps, chats } }: Props) {
  return (
    <Section title="Notification funnel" anchor="steps">
      <ol className={styles.bars}>
        {steps.map(({ step, reached, stopped }) => (
          <li key={step}>
            <Bar label={FUNNEL_LABELS[step].label} count={reached} max={chats} filter={{ reached: step }} />
            {step !== "answered" && stopped > 0 && (
              <MetricLink count={stopped} filter={{ stopped_at: step }} className={styles.stopped}>
                {formatCount(stopped)} dropped off
                <span className="unseen">: {FUNNEL_LABELS[step].label}</span>
              </MetricLink>
            )}
          </li>
        ))}
      </ol>
    </Section>
  );
}

export function TopPagesChart({ report: { pages } }: Props) {
  const max = Math.max(...pages.map(({ chats }) => chats));
  const label = (page: string) => {
    const name = pageLabel(page);
    return pages.some((other) => other.page !== page && pageLabel(other.page) === name) ? page : name;
  };
  return (
    <Section title="Top pages" anchor="pages">
      <ol className={styles.bars}>
        {pages.map(({ page, chats }) => (
          <li key={page}>
            <Bar label={label(page)} count={chats} max={max} filter={{ page }} />
          </li>
        ))}
      </ol>
    </Section>
  );
}

interface BarProps {
  label: string;
  count: number;
  /** The count that fills the full width. Must be positive. */
  max: number;
  filter: MetricFilter;
}

function Bar({ label, count, max, filter }: BarProps) {
  return (
    <MetricLink count={count} filter={filter} className={styles.bar}>
      <span className={styles.label}>
        <bdi>{label}</bdi>
      </span>
      <span>
        {count > 0 && <span className={styles.fill} style={{ inlineSize: `${(100 * count) / max}%` }} />}
      </span>{" "}
      <span className={styles.count}>{formatCount(count)}</span>
    </MetricLink>
  );
}
