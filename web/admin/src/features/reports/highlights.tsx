/** Four key metrics: unanswered chats, ratings, slowest hours, and text costs. */
import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { formatWaitingCount, waitingCountQuery } from "../../conversations/queries.ts";
import { formatTotal, pluralize } from "../notifications/strings.ts";
import { CostExclusions } from "../notifications/usage/cost-exclusions.tsx";
import styles from "./highlights.module.css";
import { MetricLink } from "./metric-link.tsx";
import { ratingsEnabledQuery } from "./queries.ts";
import { countByWait, findSlowestCell, SAMPLE_SIZE_MIN } from "./stats.ts";
import { cellName, formatCount, NO_REPLY } from "./strings.ts";
import type { Report } from "./types.ts";
import { useBusinessClock } from "./use-business-clock.ts";

interface Props {
  report: Report;
}

export function Highlights({ report }: Props) {
  const inboxCount = useQuery(waitingCountQuery).data ?? 0;
  return (
    <>
      <ul className={styles.facts}>
        <Unanswered report={report} />
        <Ratings report={report} />
        <SlowestHours report={report} />
        <TextCost report={report} />
      </ul>
      {report.texts.cost && report.texts.messages > 0 && (
        <small className={styles.note}>
          The cost covers only sent texts. <CostExclusions />
        </small>
      )}
      {inboxCount > report.waiting && (
        <small className={styles.note}>
          Live Chat shows {formatWaitingCount(inboxCount)} waiting because it also counts follow-up questions
          and chats from other dates.
        </small>
      )}
    </>
  );
}

function Unanswered({ report }: Props) {
  const { waiting } = report;
  const noReply = countByWait(report, "never", "still");
  return (
    <li>
      <MetricLink count={noReply} filter={{ waited: NO_REPLY }} className={styles.fact}>
        <b>{formatCount(noReply)}</b> got no reply in chat
      </MetricLink>
      {waiting > 0 && (
        <MetricLink count={waiting} filter={{ waited: NO_REPLY, needs_answer: true }} className={styles.more}>
          {formatCount(waiting)} still waiting
        </MetricLink>
      )}
      {noReply > waiting && <small>A call counts only if it's logged in the chat.</small>}
    </li>
  );
}

function Ratings({ report }: Props) {
  const { good, bad } = report.ratings;
  const rated = good + bad;
  const { data: ratingsEnabled } = useQuery({ ...ratingsEnabledQuery, enabled: rated === 0 });

  if (rated === 0) {
    return ratingsEnabled && <EmptyHighlight title="No ratings" text="in this period" />;
  }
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
  const zone = useBusinessClock().zoneSuffix(Date.now());
  const cell = findSlowestCell(report.cells);
  if (!cell) {
    if (report.chats >= SAMPLE_SIZE_MIN && report.totals.slow === 0) {
      return <EmptyHighlight title="No slow hours" text="No one waited over 15 minutes." />;
    }
    return <EmptyHighlight title="Slowest hours" text="Not enough data yet." />;
  }

  const { weekday, hour, chats, slow } = cell;
  return (
    <li>
      <MetricLink count={chats} filter={{ weekday, hour }} className={styles.fact}>
        <b>{cellName(weekday, hour)}</b> had the slowest replies{zone}
      </MetricLink>
      <MetricLink count={slow} filter={{ weekday, hour, slow: true }} className={styles.more}>
        {formatCount(slow)} of {formatCount(chats)} waited over 15 minutes.
      </MetricLink>
    </li>
  );
}

function TextCost({ report: { from, to, chats, texts } }: Props) {
  const { messages, segments, cost } = texts;
  if (messages === 0) {
    return <EmptyHighlight title="No texts" text="sent" />;
  }
  const perChat = cost && formatTotal({ ...cost, amount: (Number(cost.amount) / chats).toFixed(4) });
  return (
    <li>
      <Link to="/notifications/log" search={{ days: `${from}..${to}` }} className={styles.fact}>
        <b>{cost ? formatTotal(cost) : pluralize(messages, "text")}</b>{" "}
        {cost ? `for ${pluralize(messages, "text")}` : "sent"}
      </Link>
      {perChat && <small>{perChat} per chat</small>}
      {segments > messages && <small>Billed as {formatCount(segments)}, because long texts are split.</small>}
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
