/** Virtualized chat list with infinite scrolling. */
import { useQuery } from "@tanstack/react-query";
import { useVirtualizer } from "@tanstack/react-virtual";
import { lazy, useEffect, useRef } from "react";
import type { Conversation } from "../../../api/types.ts";
import { NEED_ANSWER } from "../../../conversations/lists.ts";
import { Empty } from "../../../ui/empty.tsx";
import { Late, part } from "../../../ui/part.tsx";
import { Spinner } from "../../../ui/spinner.tsx";
import { installationsQuery, snippetQuery } from "../../website/queries.ts";
import styles from "./chat-list.module.css";
import { ChatRow } from "./chat-row.tsx";
import type { Inbox, Part } from "./inbox.ts";
import { useSteady } from "./use-steady.ts";
import { useWayBack } from "./use-way-back.ts";

const NotInstalled = lazy(part(() => import("./not-installed.tsx")));

type Line =
  | { kind: "title"; key: string; title: string }
  | { kind: "chat"; key: string; conversation: Conversation }
  | { kind: "more"; key: string; part: Part };

const HEIGHTS = { title: 40, chat: 60, more: 56 };

export function ChatList({ inbox, openId }: { inbox: Inbox; openId: string | null }) {
  const scroller = useRef<HTMLElement>(null);
  const lines = useSteady(scroller, linesOf(inbox));
  const virtual = useVirtualizer({
    count: lines.length,
    getScrollElement: () => scroller.current,
    estimateSize: (index) => HEIGHTS[lines[index]?.kind ?? "chat"],
    getItemKey: (index) => lines[index]?.key ?? index,
    overscan: 8,
  });
  const rows = virtual.getVirtualItems();

  const coming = rows.map(({ index }) => lines[index]).find((line) => line?.kind === "more");
  useEffect(() => {
    if (coming?.kind === "more") coming.part.loadMore();
  });

  const placeOf = (id: string | null) => lines.findIndex((line) => line.kind === "chat" && line.key === id);
  const place = placeOf(openId);
  const shownId = useRef(openId);
  useEffect(() => {
    if (place < 0 || shownId.current === openId) return;
    shownId.current = openId;
    virtual.scrollToIndex(place, { align: "auto" });
  }, [place, openId, virtual]);

  useWayBack(scroller, openId, (id) => {
    const row = placeOf(id);
    if (row >= 0) virtual.scrollToIndex(row, { align: "auto" });
    return row >= 0;
  });

  return (
    <nav
      ref={scroller}
      className={styles.scroller}
      aria-label={`${inbox.conversations.length} chats`}
      tabIndex={-1}
    >
      <Instead inbox={inbox} />
      <div className={styles.lines} style={{ blockSize: virtual.getTotalSize() }}>
        {rows.map(({ index, key, start }) => (
          <div
            key={key}
            ref={virtual.measureElement}
            data-index={index}
            className={styles.line}
            style={{ transform: `translateY(${start}px)` }}
          >
            <LineOf line={lines[index]} openId={openId} />
          </div>
        ))}
      </div>
    </nav>
  );
}

function linesOf({ parts, waiting }: Inbox): readonly Line[] {
  let above = "";
  return parts.flatMap((part, index): Line[] => {
    if (part.conversations.length === 0) return [];
    const chats = part.conversations.map((conversation): Line => {
      return { kind: "chat", key: conversation.id, conversation };
    });
    const title = part.title === NEED_ANSWER && waiting ? `${NEED_ANSWER} (${waiting})` : part.title;
    const lines: Line[] = title === above ? [] : [{ kind: "title", key: `title:${index}`, title }];
    above = title;
    lines.push(...chats);
    if (part.hasMore) lines.push({ kind: "more", key: `more:${index}`, part });
    return lines;
  });
}

function LineOf({ line, openId }: { line: Line | undefined; openId: string | null }) {
  switch (line?.kind) {
    case "title":
      return <h2 className={styles.title}>{line.title}</h2>;
    case "chat":
      return <ChatRow conversation={line.conversation} open={line.key === openId} />;
    case "more":
      return (
        <div className={styles.more}>
          <Spinner label="Loading more chats…" />
        </div>
      );
    default:
      return null;
  }
}

function NoChats() {
  const { data: seen } = useQuery(installationsQuery);
  const isInstalled = seen?.installations.length !== 0;
  const { data: snippet } = useQuery({ ...snippetQuery, enabled: !isInstalled });
  if (isInstalled || !snippet)
    return (
      <Empty title="No open chats">
        <p>When a customer starts a chat on your website, it appears here and we text your recipients.</p>
      </Empty>
    );
  return (
    <Late>
      <NotInstalled html={snippet.html} isLocal={snippet.local_only} />
    </Late>
  );
}

/** Loading, error, and empty states. */
function Instead({ inbox }: { inbox: Inbox }) {
  if (inbox.conversations.length > 0) return null;
  if (inbox.state === "loading")
    return (
      <div className={styles.more}>
        <Spinner label="Loading chats…" />
      </div>
    );
  if (inbox.state === "failed")
    return (
      <Empty title="Couldn't load chats">
        <p>{inbox.error?.message}</p>
      </Empty>
    );
  if (inbox.q)
    return (
      <Empty title="No results">
        <p>No names, phone numbers, emails, messages, or notes match “{inbox.q}”.</p>
      </Empty>
    );
  if (inbox.view === "all") return <NoChats />;
  const { title, text } = EMPTY[inbox.view] ?? {
    title: "No chats in this view",
    text: "Select All to see other chats.",
  };
  return (
    <Empty title={title}>
      <p>{text}</p>
    </Empty>
  );
}

const EMPTY: Record<Inbox["view"], { title: string; text: string }> = {
  mine: {
    title: "No chats assigned to you",
    text: "Pick one from All. A chat goes to the first person who claims it or replies.",
  },
  nobodys: {
    title: "No unassigned chats",
    text: "New chats stay here until someone claims them or replies.",
  },
  urgent: { title: "No urgent chats", text: "Urgent chats stay here until someone replies." },
  closed: {
    title: "No closed chats yet",
    text: "Closed chats are saved here, and you can search them anytime.",
  },
};
