/** Bar charts for first response time, the notification funnel, and top pages. */
import styles from "./bar-charts.module.css";
import { MetricLink, ReportSection } from "./metric-link.tsx";
import { countByWait } from "./stats.ts";
import { FUNNEL_LABELS, formatCount, NO_REPLY, pageLabel, WAIT_LABELS } from "./strings.ts";
import type { MetricFilter, Report } from "./types.ts";

interface Props {
  report: Report;
}

export function ResponseTimeChart({ report }: Props) {
  const buckets = report.waited.filter(({ waited }) => waited !== "never" && waited !== "still");
  const noReply = countByWait(report, "never", "still");
  const max = Math.max(noReply, ...buckets.map(({ chats }) => chats));

  return (
    <ReportSection title="Chats by response time" anchor="waits">
      <ul className={`plain-list ${styles.bars}`}>
        {buckets.map(({ waited, chats }) => (
          <li key={waited}>
            <Bar label={WAIT_LABELS[waited].label} count={chats} max={max} filter={{ waited }} />
          </li>
        ))}
        <li>
          <Bar label="No reply" count={noReply} max={max} filter={{ waited: NO_REPLY }} />
        </li>
      </ul>
    </ReportSection>
  );
}

export function FunnelChart({ report: { steps, chats } }: Props) {
  return (
    <ReportSection title="Notification funnel" anchor="steps">
      <ol className={`plain-list ${styles.bars}`}>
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
    </ReportSection>
  );
}

export function TopPagesChart({ report: { pages, other_pages } }: Props) {
  const max = Math.max(other_pages, ...pages.map(({ chats }) => chats));
  const label = (page: string) => {
    const name = pageLabel(page);
    return pages.some((other) => other.page !== page && pageLabel(other.page) === name) ? page : name;
  };

  return (
    <ReportSection title="Top pages" anchor="pages">
      <ol className={`plain-list ${styles.bars}`}>
        {pages.map(({ page, chats }) => (
          <li key={page}>
            <Bar label={label(page)} count={chats} max={max} filter={{ page }} />
          </li>
        ))}
        {other_pages > 0 && (
          <li>
            <Bar label="Other" count={other_pages} max={max} filter={{ other_pages: true }} />
          </li>
        )}
      </ol>
      {other_pages > 0 && <small>Other includes the remaining pages, texts, and calls.</small>}
    </ReportSection>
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
