/** Four key metrics: unanswered chats, ratings, slowest hours, and text costs. */
import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { formatTotal, pluralize } from "../notifications/strings.ts";
import styles from "./highlights.module.css";
import { MetricLink } from "./metric-link.tsx";
import { ratingsEnabledQuery } from "./queries.ts";
import { countByWait, findSlowestCell, SAMPLE_SIZE_MIN } from "./stats.ts";
import { cellName, formatCount, SLOW_WAITS } from "./strings.ts";
import type { Report } from "./types.ts";

interface Props {
  report: Report;
}

export function Highlights({ report }: Props) {
  return (
    <ul className={styles.facts}>
      <Unanswered report={report} />
      <Ratings report={report} />
      <SlowestHours report={report} />
      <TextCost report={report} />
    </ul>
  );
}

function Unanswered({ report }: Props) {
  const never = countByWait(report, "never");
  const still = countByWait(report, "still");
  return (
    <li>
      <MetricLink count={never} filter={{ waited: "never" }} className={styles.fact}>
        <b>{formatCount(never)}</b> got no reply in chat
      </MetricLink>
      {never > 0 && <small>Phone calls aren't counted.</small>}
      {still > 0 && (
        <MetricLink count={still} filter={{ waited: "still" }} className={styles.more}>
          {formatCount(still)} still waiting
        </MetricLink>
      )}
    </li>
  );
}

function Ratings({ report }: Props) {
  const { good, bad } = report.ratings;
  const rated = good + bad;
  const { data: ratingsEnabled } = useQuery({ ...ratingsEnabledQuery, enabled: rated === 0 });
  if (rated === 0) return ratingsEnabled && <EmptyHighlight title="No ratings" text="in this period" />;
  return (
    <li>
      <MetricLink count={good} filter={{ rating: "good" }} className={styles.fact}>
        <b>{`${formatCount(good)} of ${formatCount(rated)}`}</b> rated helpful
      </MetricLink>
      {bad > 0 && (
        <MetricLink count={bad} filter={{ rating: "bad" }} className={styles.more}>
          {formatCount(bad)} rated not helpful
        </MetricLink>
      )}
    </li>
  );
}

function SlowestHours({ report }: Props) {
  const cell = findSlowestCell(report.cells);
  if (!cell) {
    const isQuick = report.chats >= SAMPLE_SIZE_MIN && report.cells.every((other) => other.over_15_min === 0);
    if (isQuick)
      return <EmptyHighlight title="No slow hours" text="All replies were sent within 15 minutes." />;
    return <EmptyHighlight title="Slowest hours" text="Not enough data yet." />;
  }
  const { weekday, hour, chats, over_15_min } = cell;
  return (
    <li>
      <MetricLink count={chats} filter={{ weekday, hour }} className={styles.fact}>
        <b>{cellName(weekday, hour)}</b> had the slowest replies
      </MetricLink>
      <MetricLink count={over_15_min} filter={{ weekday, hour, waited: SLOW_WAITS }} className={styles.more}>
        {formatCount(over_15_min)} of {formatCount(chats)} waited over 15 minutes.
      </MetricLink>
    </li>
  );
}

function TextCost({ report: { from, to, chats, texts } }: Props) {
  const { segments, cost } = texts;
  if (segments === 0) return <EmptyHighlight title="No texts" text="sent" />;
  const perChat = cost && formatTotal({ ...cost, amount: (Number(cost.amount) / chats).toFixed(4) });
  return (
    <li>
      <Link to="/notifications/log" search={{ days: `${from}..${to}` }} className={styles.fact}>
        <b>{cost ? formatTotal(cost) : pluralize(segments, "text")}</b>{" "}
        {cost ? `for ${pluralize(segments, "text")}` : "sent"}
      </Link>
      {perChat && <small>{perChat} per chat</small>}
    </li>
  );
}

function EmptyHighlight({ title, text }: { title: string; text: string }) {
  return (
    <li>
      <span className={styles.fact}>
        <b>{title}</b> {text}
      </span>
    </li>
  );
}
