/** A chat's virtualized message list. New messages are announced once to screen readers. */
import { useQuery } from "@tanstack/react-query";
import { useVirtualizer } from "@tanstack/react-virtual";
import { useCallback, useEffect, useMemo, useRef, useState } from "react";
import type { Conversation, Message } from "../../../api/types.ts";
import { nameOf } from "../../../conversations/name.ts";
import { useEngine, useLive } from "../../../live/provider.tsx";
import { before, shown, type Thread } from "../../../live/thread.ts";
import { isWatched, onReturn } from "../../../ui/attention.ts";
import { Button } from "../../../ui/button.tsx";
import { Icon } from "../../../ui/icon.tsx";
import { Spinner } from "../../../ui/spinner.tsx";
import { spoken } from "../files/words.ts";
import { Entry } from "./entry.tsx";
import styles from "./messages.module.css";
import { type Item, streamOf } from "./stream.ts";
import { type Timeline, timelineQuery } from "./timeline.ts";
import { useEndKept } from "./use-end-kept.ts";

const NOTHING_YET: Timeline = { entries: [], transcripts: [] };
const NEAR_END_PX = 90;
/** CSS motion preferences don't apply to scripted scrolling. */
const calm = matchMedia("(prefers-reduced-motion: reduce)");
const OLDER_FROM_LINE = 6;

export function Messages({ conversation }: { conversation: Conversation }) {
  const { id } = conversation;
  const engine = useEngine();
  const thread = useLive((state) => state.threads[id]);
  const isCut = useLive((state) => state.asOf !== null);
  if (thread?.phase === "ready") return <Stream conversation={conversation} thread={thread} />;
  return (
    <div className={styles.instead}>
      {thread?.phase === "failed" ? (
        <>
          <p>Couldn't load messages.{isCut && " You're offline."}</p>
          <Button onClick={() => engine.dispatch({ type: "reread", conversationId: id })}>Try again</Button>
        </>
      ) : (
        <Spinner label="Loading messages…" />
      )}
    </div>
  );
}

function Stream({ conversation, thread }: { conversation: Conversation; thread: Thread }) {
  const { id, rating } = conversation;
  const engine = useEngine();
  const outbox = useLive((state) => state.outbox);
  const { data: timeline = NOTHING_YET } = useQuery(timelineQuery(id));
  const messages = useMemo(() => shown(thread), [thread]);
  const hasOlder = before(thread) > 0;
  const isCut = useLive((state) => state.asOf !== null);
  const items = useMemo(() => {
    const pending = outbox.filter((one) => one.conversationId === id);
    return streamOf({ messages, hasOlder, ...timeline, rating, pending });
  }, [messages, hasOlder, timeline, rating, outbox, id]);

  const scroller = useRef<HTMLDivElement>(null);
  const virtual = useVirtualizer({
    count: items.length,
    getScrollElement: () => scroller.current,
    estimateSize: (index) => estimate(items[index]),
    getItemKey: useCallback((index: number) => items[index]?.key ?? index, [items]),
    anchorTo: "end",
    followOnAppend: true,
    scrollEndThreshold: NEAR_END_PX,
    overscan: 8,
    paddingStart: hasOlder && isCut ? 40 : 12,
    // Leaves room for the typing indicator.
    paddingEnd: 12,
  });
  useEndKept(scroller, { lines: items.length, nearPx: NEAR_END_PX, toEnd: () => virtual.scrollToEnd() });

  const rows = virtual.getVirtualItems();
  const first = rows[0]?.index ?? 0;
  useEffect(() => {
    if (hasOlder && !isCut && rows.length > 0 && first < OLDER_FROM_LINE)
      engine.dispatch({ type: "older_wanted", conversationId: id });
  }, [engine, id, hasOlder, isCut, first, rows.length]);

  const atEnd = virtual.isAtEnd(NEAR_END_PX);
  useSeen(id, thread.upTo, atEnd && !thread.isKept);
  useOwnAnswers(outbox.at(-1)?.clientId, () => virtual.scrollToEnd());

  return (
    <div className={styles.stage}>
      {/* `aria-live` is off so rows rendered during scrolling aren't announced. */}
      <div
        ref={scroller}
        className={styles.scroller}
        role="log"
        aria-live="off"
        aria-label="Messages"
        tabIndex={0}
      >
        <div className={styles.lines} style={{ blockSize: virtual.getTotalSize() }}>
          {hasOlder && isCut && <small className={styles.older}>Reconnect to see older messages.</small>}
          {rows.map(({ index, key, start }) => (
            <div
              key={key}
              ref={virtual.measureElement}
              data-index={index}
              className={styles.line}
              style={{ transform: `translateY(${start}px)` }}
            >
              <Entry
                item={items[index]}
                isFollowed={isFollowing(items[index + 1])}
                conversation={conversation}
                thread={thread}
              />
            </div>
          ))}
        </div>
      </div>
      {thread.loadingOlder && (
        <div className={styles.older}>
          <Spinner label="Loading older messages…" />
        </div>
      )}
      {thread.visitorTypes && <p className={styles.typing}>{nameOf(conversation)} is typing…</p>}
      {thread.agentTypes && <p className={styles.typing}>{thread.agentTypes.name} is typing a reply…</p>}
      {!atEnd && (
        <button
          type="button"
          className={styles.latest}
          onClick={() => virtual.scrollToEnd({ behavior: calm.matches ? "auto" : "smooth" })}
        >
          <Icon name="down" size={18} />
          Latest
        </button>
      )}
      <Announcer messages={messages} name={nameOf(conversation)} />
    </div>
  );
}

const isFollowing = (item: Item | undefined) => item?.kind === "message" && item.follows;

function estimate(item: Item | undefined): number {
  switch (item?.kind) {
    case "message":
    case "pending": {
      const { files = [] } = item.kind === "message" ? item.message : item.pending;
      return files.reduce(
        (sum, { kind }) => sum + (kind === "photo" ? 168 : 56),
        isFollowing(item) ? 50 : 80,
      );
    }
    case "note":
      return 90;
    default:
      return 40;
  }
}

/** Marks messages as seen while the user is viewing the end of the chat, or on return at any scroll position. */
function useSeen(id: string, upTo: number, atEnd: boolean): void {
  const engine = useEngine();
  const link = useLive((state) => state.link);
  const linkBefore = useRef(link);
  useEffect(() => {
    const look = () => {
      if (link === "live" && isWatched()) engine.seen(id, upTo);
    };
    if (atEnd || link !== linkBefore.current) look();
    linkBefore.current = link;
    return onReturn(look);
  }, [engine, id, upTo, atEnd, link]);
}

/** Scrolls to the user's reply after they send it. */
function useOwnAnswers(last: string | undefined, show: () => void): void {
  const known = useRef(last);
  useEffect(() => {
    if (last && last !== known.current) show();
    known.current = last;
  });
}

/** Announces each new customer message once. */
function Announcer({ messages, name }: { messages: readonly Message[]; name: string }) {
  const last = messages.at(-1);
  const told = useRef(last?.seq ?? 0);
  const [said, setSaid] = useState<readonly Message[]>([]);
  useEffect(() => {
    const fresh = messages.filter(({ seq, author }) => seq > told.current && author === "visitor");
    told.current = Math.max(told.current, last?.seq ?? 0);
    if (fresh.length > 0) setSaid((before) => [...before.slice(-4), ...fresh]);
  }, [messages, last]);
  return (
    <div className="unseen" aria-live="polite" aria-relevant="additions">
      {said.map((message) => (
        <p key={message.id}>
          {name}: {spoken(message)}
        </p>
      ))}
    </div>
  );
}
