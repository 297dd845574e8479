/** A chat's virtualized message list. New messages are announced once to screen readers. */

import type { Conversation, Message } from "@deskbell/core/api/types.ts";
import { customerName } from "@deskbell/core/conversations/customer-name.ts";
import { screenReaderText } from "@deskbell/core/conversations/file-strings.ts";
import { seqBeforeFirst, type Thread, visibleMessages } from "@deskbell/core/live/thread.ts";
import { useQuery } from "@tanstack/react-query";
import { useVirtualizer } from "@tanstack/react-virtual";
import { useCallback, useEffect, useMemo, useRef, useState } from "react";
import { useEngine, useLive } from "../../../../live/provider.tsx";
import { Button } from "../../../../ui/button.tsx";
import { Icon } from "../../../../ui/icon.tsx";
import { isUserActive, onUserReturn } from "../../../../ui/idle-detection.ts";
import { Spinner } from "../../../../ui/spinner.tsx";
import { foldUpdates } from "./fold-updates.ts";
import styles from "./messages.module.css";
import { buildTimelineItems, type TimelineItem } from "./timeline-items.ts";
import { type Timeline, timelineQuery } from "./timeline-query.ts";
import { TimelineRow } from "./timeline-row.tsx";
import { useScrollToMatch } from "./use-scroll-to-match.ts";
import { useStickToBottom } from "./use-stick-to-bottom.ts";

const EMPTY_TIMELINE: Timeline = { entries: [], transcripts: [] };
const NEAR_END_PX = 90;
/** CSS motion preferences don't apply to scripted scrolling. */
const reducedMotion = matchMedia("(prefers-reduced-motion: reduce)");
const LOAD_OLDER_THRESHOLD = 6;

export function Messages({ conversation }: { conversation: Conversation }) {
  const { id } = conversation;
  const engine = useEngine();
  const thread = useLive((state) => state.threads[id]);
  const isOffline = useLive((state) => state.asOf !== null);

  if (thread?.phase === "ready") {
    return <MessageList conversation={conversation} thread={thread} />;
  }

  return (
    <div className={styles.placeholder}>
      {thread?.phase === "failed" ? (
        <>
          <p>Couldn't load messages.{isOffline && " You're offline."}</p>
          <Button onClick={() => engine.dispatch({ type: "reread", conversationId: id })}>Try again</Button>
        </>
      ) : (
        <Spinner label="Loading messages…" />
      )}
    </div>
  );
}

function MessageList({ conversation, thread }: { conversation: Conversation; thread: Thread }) {
  const { id, rating } = conversation;
  const engine = useEngine();
  const outbox = useLive((state) => state.outbox);
  const { data: timeline = EMPTY_TIMELINE, isPending } = useQuery(timelineQuery(id));
  const messages = useMemo(() => visibleMessages(thread), [thread]);
  const hasOlder = seqBeforeFirst(thread) > 0;
  const isOffline = useLive((state) => state.asOf !== null);
  const items = useMemo(() => {
    const pending = outbox.filter((reply) => reply.conversationId === id);
    return foldUpdates(buildTimelineItems({ messages, hasOlder, ...timeline, rating, pending }));
  }, [messages, hasOlder, timeline, rating, outbox, id]);

  const scroller = useRef<HTMLDivElement>(null);
  const virtualizer = useVirtualizer({
    count: items.length,
    getScrollElement: () => scroller.current,
    estimateSize: (index) => estimateHeight(items[index]),
    getItemKey: useCallback((index: number) => items[index]?.key ?? index, [items]),
    anchorTo: "end",
    followOnAppend: true,
    scrollEndThreshold: NEAR_END_PX,
    overscan: 8,
    paddingStart: hasOlder && isOffline ? 40 : 12,
    // Leaves room for the typing indicator.
    paddingEnd: 12,
  });
  const unpin = useStickToBottom(scroller, {
    rowCount: items.length,
    thresholdPx: NEAR_END_PX,
    scrollToEnd: () => virtualizer.scrollToEnd(),
  });
  const matchIndex = useScrollToMatch({
    items,
    isReady: !isPending && !isOffline,
    loadOlder: () => engine.dispatch({ type: "older_wanted", conversationId: id }),
    scrollTo: (index) => {
      unpin();
      virtualizer.scrollToIndex(index, { align: "center" });
    },
  });

  const rows = virtualizer.getVirtualItems();
  const first = rows[0]?.index ?? 0;
  useEffect(() => {
    if (hasOlder && !isOffline && rows.length > 0 && first < LOAD_OLDER_THRESHOLD) {
      engine.dispatch({ type: "older_wanted", conversationId: id });
    }
  }, [engine, id, hasOlder, isOffline, first, rows.length]);

  const atEnd = virtualizer.isAtEnd(NEAR_END_PX);
  useMarkSeen(id, thread.upTo, atEnd && !thread.isCached);
  useScrollOnSend(outbox.at(-1)?.clientId, () => virtualizer.scrollToEnd());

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
        <div className={styles.lines} style={{ blockSize: virtualizer.getTotalSize() }}>
          {hasOlder && isOffline && <small className={styles.older}>Reconnect to see older messages.</small>}
          {rows.map(({ index, key, start }) => (
            <div
              key={key}
              ref={virtualizer.measureElement}
              data-index={index}
              data-match={index === matchIndex ? "" : undefined}
              className={styles.line}
              style={{ transform: `translateY(${start}px)` }}
            >
              <TimelineRow
                item={items[index]}
                isContinued={isContinuation(items[index + 1])}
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
      {thread.isVisitorTyping && <p className={styles.typing}>{customerName(conversation)} is typing…</p>}
      {thread.typingAgent && <p className={styles.typing}>{thread.typingAgent.name} is typing a reply…</p>}
      {!atEnd && (
        <button
          type="button"
          className={styles.latest}
          onClick={() => virtualizer.scrollToEnd({ behavior: reducedMotion.matches ? "auto" : "smooth" })}
        >
          <Icon name="down" size={18} />
          Latest
        </button>
      )}
      <Announcer messages={messages} name={customerName(conversation)} />
    </div>
  );
}

const isContinuation = (item: TimelineItem | undefined) => item?.kind === "message" && item.follows;

function estimateHeight(item: TimelineItem | undefined): number {
  switch (item?.kind) {
    case "message":
    case "pending": {
      const { files = [] } = item.kind === "message" ? item.message : item.pending;
      return files.reduce(
        (sum, { kind }) => sum + (kind === "photo" ? 168 : 56),
        isContinuation(item) ? 50 : 80,
      );
    }
    case "note":
      return 90;
    default:
      return 40;
  }
}

/** Marks messages as seen while the user is viewing the end of the chat, or on return at any scroll position. */
function useMarkSeen(id: string, upTo: number, atEnd: boolean): void {
  const engine = useEngine();
  const connection = useLive((state) => state.connection);
  const previousConnection = useRef(connection);
  useEffect(() => {
    const markSeen = () => {
      if (connection === "live" && isUserActive()) {
        engine.markSeen(id, upTo);
      }
    };
    if (atEnd || connection !== previousConnection.current) {
      markSeen();
    }
    previousConnection.current = connection;
    return onUserReturn(markSeen);
  }, [engine, id, upTo, atEnd, connection]);
}

/** Scrolls to the user's reply after they send it. */
function useScrollOnSend(last: string | undefined, scrollToEnd: () => void): void {
  const previous = useRef(last);
  useEffect(() => {
    if (last && last !== previous.current) {
      scrollToEnd();
    }
    previous.current = last;
  });
}

/** Announces each new customer message once. */
function Announcer({ messages, name }: { messages: readonly Message[]; name: string }) {
  const last = messages.at(-1);
  const announcedSeq = useRef(last?.seq ?? 0);
  // Only IDs are kept, so that a removed message's words leave this region too.
  const [announcedIds, setAnnouncedIds] = useState<readonly string[]>([]);

  useEffect(() => {
    const fresh = messages.filter(({ seq, author }) => seq > announcedSeq.current && author === "visitor");
    announcedSeq.current = Math.max(announcedSeq.current, last?.seq ?? 0);
    if (fresh.length > 0) {
      setAnnouncedIds((before) => [...before.slice(-4), ...fresh.map(({ id }) => id)]);
    }
  }, [messages, last]);

  return (
    <div className="unseen" aria-live="polite" aria-relevant="additions">
      {messages
        .filter(({ id }) => announcedIds.includes(id))
        .map((message) => (
          <p key={message.id}>
            {name}: {screenReaderText(message)}
          </p>
        ))}
    </div>
  );
}
