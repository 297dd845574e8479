/** Lists the chats behind a metric, with links to Live Chat. */

import type { Conversation } from "@deskbell/core/api/types.ts";
import { customerName } from "@deskbell/core/conversations/customer-name.ts";
import { OUTCOME_LABELS } from "@deskbell/core/conversations/outcomes.ts";
import { formatWaitTime } from "@deskbell/core/time/format.ts";
import { useInfiniteQuery, useQuery } from "@tanstack/react-query";
import { getRouteApi, Link, Navigate } from "@tanstack/react-router";
import { useIsOffline } from "../../app/offline-status.ts";
import { Button, buttonClass } from "../../ui/button.tsx";
import { EmptyState } from "../../ui/empty-state.tsx";
import { Icon } from "../../ui/icon.tsx";
import { Notice } from "../../ui/notice.tsx";
import { PageHeader } from "../../ui/page-header.tsx";
import styles from "./chats-page.module.css";
import { LoadStatus } from "./load-status.tsx";
import { reportChatsQuery, reportQuery } from "./queries.ts";
import { parseChatsFilter, parseReportsSearch, toReportParams } from "./search-params.ts";
import { filterHeading, formatDateRange, formatDuration } from "./strings.ts";
import type { ReportChatsFilter } from "./types.ts";
import { useBusinessClock } from "./use-business-clock.ts";

const route = getRouteApi("/shell/reports/chats");

/** Pages share a scroll container, and the metric may have been far down the report. */
const scrollToTop = (page: HTMLElement | null) => void page?.scrollIntoView();

export function ReportChatsPage() {
  const search = route.useSearch();
  const reportSearch = parseReportsSearch(search);
  const filter = parseChatsFilter({ ...search });
  const teammate = useTeammateName(filter);
  const zone = useBusinessClock().zoneSuffix(Date.now());

  if (!filter) {
    return <Navigate to="/reports" replace />;
  }

  const back = (
    <Link
      to="/reports"
      search={reportSearch}
      hash={typeof search.section === "string" ? search.section : "numbers"}
      activeOptions={{ exact: true }}
      className={buttonClass("icon")}
      aria-label="Back to Reports"
    >
      <Icon name="back" />
    </Link>
  );
  const dates = formatDateRange(filter, { year: "numeric" });
  const related = relatedFilter(filter);

  return (
    <main ref={scrollToTop} className="page">
      <PageHeader title={filterHeading(filter, teammate)} text={dates + zone} back={back} />
      {related && (
        <Link to="/reports/chats" search={{ ...search, ...related.filter }} className={styles.next}>
          {related.label}
        </Link>
      )}
      <ChatList filter={filter} />
    </main>
  );
}

/** The name for `replied_by`, from the report. It's usually cached. */
function useTeammateName(filter: ReportChatsFilter | null): string | undefined {
  const params = toReportParams(parseReportsSearch(route.useSearch()));
  const { data: report } = useQuery({ ...reportQuery(params), enabled: Boolean(filter?.replied_by) });
  return report?.teammates.find(({ id }) => id === filter?.replied_by)?.name;
}

/** A related filter that has no link of its own in the report. */
function relatedFilter(filter: ReportChatsFilter): { label: string; filter: ReportChatsFilter } | null {
  if (filter.weekday !== undefined && !filter.slow) {
    return { label: "Show only waits over 15 minutes", filter: { ...filter, slow: true } };
  }
  if (filter.rating === "good" || filter.rating === "bad") {
    return { label: "Show all rated chats", filter: { ...filter, rating: "good,bad" } };
  }
  return null;
}

function ChatList({ filter }: { filter: ReportChatsFilter }) {
  const isOffline = useIsOffline();
  const list = useInfiniteQuery({ ...reportChatsQuery(filter), enabled: !isOffline });
  const clock = useBusinessClock();

  if (!list.data) {
    return <LoadStatus error={list.error} onRetry={() => void list.refetch()} />;
  }

  const chats = list.data.pages.flatMap((page) => page.conversations);
  if (chats.length === 0) {
    return (
      <EmptyState title="No matching chats">
        <p>Go back to Reports and select another metric.</p>
      </EmptyState>
    );
  }

  return (
    <>
      <ul className="plain-list" aria-label="Chats">
        {chats.map((chat) => (
          <li key={chat.id}>
            <ChatRow chat={chat} startedAt={clock.formatDateTime(chat.created_at)} />
          </li>
        ))}
      </ul>
      {list.isFetchNextPageError && <Notice kind="bad">{list.error?.message}</Notice>}
      {list.hasNextPage && (
        <Button
          className={styles.more}
          busy={list.isFetchingNextPage}
          onClick={() => void list.fetchNextPage()}
        >
          Show more
        </Button>
      )}
    </>
  );
}

function describeResponse({ created_at, first_reply_at, first_spoke_at }: Conversation): string {
  const respondedAt = first_spoke_at ?? first_reply_at;
  if (!respondedAt) {
    return `No reply for ${formatWaitTime(created_at, Date.now())}`;
  }

  const waitedSeconds = Math.ceil((Date.parse(respondedAt) - Date.parse(created_at)) / 1_000);
  return `${first_spoke_at ? "Spoke" : "Replied"} after ${formatDuration(waitedSeconds)}`;
}

function ChatRow({ chat, startedAt }: { chat: Conversation; startedAt: string }) {
  const { id, created_at, preview, rating, outcome } = chat;
  return (
    <Link to="/inbox/$id" params={{ id }} state={{ isFromReports: true }} className={styles.row}>
      <span className={styles.first}>
        <b>
          <bdi>{customerName(chat)}</bdi>
        </b>{" "}
        <small>
          <time dateTime={created_at}>{startedAt}</time>
        </small>
      </span>
      <span>
        {outcome && `${OUTCOME_LABELS[outcome]} · `}
        {describeResponse(chat)}
      </span>
      {preview && (
        <span className={styles.preview}>
          {preview.by && <bdi>{preview.by}: </bdi>}
          <bdi>{preview.body}</bdi>
        </span>
      )}
      {rating && (
        <span>
          {rating.rating === "good" ? "Helpful" : "Not helpful"}
          {rating.words && (
            <>
              : “<bdi>{rating.words}</bdi>”
            </>
          )}
        </span>
      )}
    </Link>
  );
}
