/** Lists the chats behind a metric, with links to Live Chat. */
import { useInfiniteQuery, useQuery } from "@tanstack/react-query";
import { getRouteApi, Link, Navigate } from "@tanstack/react-router";
import type { Conversation } from "../../api/types.ts";
import { useIsOffline } from "../../app/network.ts";
import { nameOf } from "../../conversations/name.ts";
import { Button, buttonClass } from "../../ui/button.tsx";
import { Empty } from "../../ui/empty.tsx";
import { Icon } from "../../ui/icon.tsx";
import { Notice } from "../../ui/notice.tsx";
import { PageHeader } from "../../ui/page-header.tsx";
import { day } from "../../ui/when.ts";
import { CompanyClock } from "../duty/clock.ts";
import { waited } from "../inbox/time.ts";
import { settingsQuery } from "../notifications/data.ts";
import styles from "./chats-page.module.css";
import { countedQuery } from "./queries.ts";
import { countedOf, daysOf } from "./search.ts";
import type { Counted } from "./types.ts";
import { Unread } from "./unread.tsx";
import { headingOf, SLOW } from "./words.ts";

const ROUND_UP_MS = 59_999;

const route = getRouteApi("/shell/reports/chats");

/** Pages share a scroll container, and the metric may have been far down the report. */
const showTop = (page: HTMLElement | null) => void page?.scrollIntoView();

export function ChatsPage() {
  const search = route.useSearch();
  const days = daysOf(search);
  const counted = countedOf({ ...search });
  if (!counted) return <Navigate to="/reports" replace />;
  const back = (
    <Link
      to="/reports"
      search={{ days }}
      hash={anchorOf(counted)}
      activeOptions={{ exact: true }}
      className={buttonClass("icon")}
      aria-label="Back to Reports"
    >
      <Icon name="back" />
    </Link>
  );
  const dates = `${day(`${counted.from}T00:00`)} to ${day(`${counted.to}T00:00`)}`;
  const next = nextOf(counted);
  return (
    <main ref={showTop} className="page">
      <PageHeader title={headingOf(counted)} text={dates} back={back} />
      {next && (
        <Link to="/reports/chats" search={{ days, ...next.counted }} className={styles.next}>
          {next.label}
        </Link>
      )}
      <Chats counted={counted} />
    </main>
  );
}

/** The report section that contains the metric. */
function anchorOf({ weekday, reached, stopped_at, page }: Counted): string {
  if (weekday !== undefined) return "when";
  if (page !== undefined) return "pages";
  return reached || stopped_at ? "steps" : "numbers";
}

/** A related filter that has no link of its own in the report. */
function nextOf(counted: Counted): { label: string; counted: Counted } | null {
  if (counted.weekday !== undefined && !counted.waited)
    return { label: "Show only waits over 15 minutes", counted: { ...counted, waited: SLOW } };
  if (counted.rating === "good" || counted.rating === "bad")
    return { label: "Show all rated chats", counted: { ...counted, rating: "good,bad" } };
  return null;
}

function Chats({ counted }: { counted: Counted }) {
  const isOffline = useIsOffline();
  const list = useInfiniteQuery({ ...countedQuery(counted), enabled: !isOffline });
  const clock = new CompanyClock(useQuery(settingsQuery).data?.local_time_zone);
  if (!list.data) return <Unread error={list.error} onAgain={() => void list.refetch()} />;
  const chats = list.data.pages.flatMap((page) => page.conversations);
  if (chats.length === 0)
    return (
      <Empty title="No matching chats">
        <p>Go back to Reports and select another metric.</p>
      </Empty>
    );
  return (
    <>
      <ul className={styles.chats} aria-label="Chats">
        {chats.map((chat) => (
          <li key={chat.id}>
            <Row chat={chat} began={clock.exactly(chat.created_at)} />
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

function Row({ chat, began }: { chat: Conversation; began: string }) {
  const { id, created_at, first_reply_at, preview, rating } = chat;
  return (
    <Link to="/inbox/$id" params={{ id }} state={{ isFromNumbers: true }} className={styles.row}>
      <span className={styles.first}>
        <b>
          <bdi>{nameOf(chat)}</bdi>
        </b>{" "}
        <small>
          <time dateTime={created_at}>{began}</time>
        </small>
      </span>
      <span>
        {first_reply_at
          ? `Replied within ${waited(created_at, Date.parse(first_reply_at) + ROUND_UP_MS)}`
          : `No reply for ${waited(created_at, Date.now())}`}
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
