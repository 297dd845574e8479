/** Virtualized chat list with infinite scrolling. */

import type { Conversation } from "@deskbell/core/api/types.ts";
import { NEEDS_REPLY } from "@deskbell/core/conversations/filter-and-sort.ts";
import { useQuery } from "@tanstack/react-query";
import { useVirtualizer } from "@tanstack/react-virtual";
import { lazy, useEffect, useRef } from "react";
import { formatWaitingCount } from "../../../conversations/queries.ts";
import { EmptyState } from "../../../ui/empty-state.tsx";
import { LazyBoundary, lazyImport } from "../../../ui/lazy-import.tsx";
import { Spinner } from "../../../ui/spinner.tsx";
import { installationsQuery, snippetQuery } from "../../widget-settings/queries.ts";
import styles from "./chat-list.module.css";
import { ChatRow } from "./chat-row.tsx";
import type { Inbox, InboxSection } from "./use-inbox.ts";
import { useRestoreFocus } from "./use-restore-focus.ts";
import { useStableOrder } from "./use-stable-order.ts";

const WidgetNotInstalled = lazy(lazyImport(() => import("./widget-not-installed.tsx")));

type ListItem =
  | { kind: "title"; key: string; title: string }
  | { kind: "chat"; key: string; conversation: Conversation }
  | { kind: "more"; key: string; part: InboxSection };

const HEIGHTS = { title: 40, chat: 60, more: 56 };

export function ChatList({ inbox, openId }: { inbox: Inbox; openId: string | null }) {
  const scroller = useRef<HTMLElement>(null);
  const items = useStableOrder(scroller, buildListItems(inbox));
  const virtualizer = useVirtualizer({
    count: items.length,
    getScrollElement: () => scroller.current,
    estimateSize: (index) => HEIGHTS[items[index]?.kind ?? "chat"],
    getItemKey: (index) => items[index]?.key ?? index,
    overscan: 8,
  });
  const rows = virtualizer.getVirtualItems();

  const loadMoreItem = rows.map(({ index }) => items[index]).find((item) => item?.kind === "more");
  useEffect(() => {
    if (loadMoreItem?.kind === "more") {
      loadMoreItem.part.loadMore();
    }
  });

  const indexOfChat = (id: string | null) =>
    items.findIndex((item) => item.kind === "chat" && item.key === id);
  const openIndex = indexOfChat(openId);
  const shownId = useRef(openId);
  useEffect(() => {
    if (openIndex < 0 || shownId.current === openId) {
      return;
    }
    shownId.current = openId;
    virtualizer.scrollToIndex(openIndex, { align: "auto" });
  }, [openIndex, openId, virtualizer]);

  useRestoreFocus(scroller, openId, (id) => {
    const row = indexOfChat(id);
    if (row >= 0) {
      virtualizer.scrollToIndex(row, { align: "auto" });
    }
    return row >= 0;
  });

  return (
    <nav
      ref={scroller}
      className={styles.scroller}
      aria-label={`${inbox.conversations.length} chats`}
      tabIndex={-1}
    >
      <ListPlaceholder inbox={inbox} />
      <div className={styles.lines} style={{ blockSize: virtualizer.getTotalSize() }}>
        {rows.map(({ index, key, start }) => (
          <div
            key={key}
            ref={virtualizer.measureElement}
            data-index={index}
            className={styles.line}
            style={{ transform: `translateY(${start}px)` }}
          >
            <ListRow item={items[index]} openId={openId} />
          </div>
        ))}
      </div>
    </nav>
  );
}

function buildListItems({ sections, waiting }: Inbox): readonly ListItem[] {
  let previousTitle = "";
  return sections.flatMap((part, index): ListItem[] => {
    if (part.conversations.length === 0) {
      return [];
    }

    const chats = part.conversations.map((conversation): ListItem => {
      return { kind: "chat", key: conversation.id, conversation };
    });
    const title =
      part.title === NEEDS_REPLY && waiting ? `${NEEDS_REPLY} (${formatWaitingCount(waiting)})` : part.title;
    const items: ListItem[] =
      title === previousTitle ? [] : [{ kind: "title", key: `title:${index}`, title }];
    previousTitle = title;

    items.push(...chats);
    if (part.hasMore) {
      items.push({ kind: "more", key: `more:${index}`, part });
    }
    return items;
  });
}

function ListRow({ item, openId }: { item: ListItem | undefined; openId: string | null }) {
  switch (item?.kind) {
    case "title":
      return <h2 className={styles.title}>{item.title}</h2>;
    case "chat":
      return <ChatRow conversation={item.conversation} open={item.key === openId} />;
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
  if (isInstalled || !snippet) {
    return (
      <EmptyState title="No open chats">
        <p>When a customer starts a chat on your website, it appears here and we text your recipients.</p>
      </EmptyState>
    );
  }
  return (
    <LazyBoundary>
      <WidgetNotInstalled html={snippet.html} isLocal={snippet.local_only} />
    </LazyBoundary>
  );
}

/** Loading, error, and empty states. */
function ListPlaceholder({ inbox }: { inbox: Inbox }) {
  if (inbox.conversations.length > 0) {
    return null;
  }
  if (inbox.state === "loading") {
    return (
      <div className={styles.more}>
        <Spinner label="Loading chats…" />
      </div>
    );
  }
  if (inbox.state === "failed") {
    return (
      <EmptyState title="Couldn't load chats">
        <p>{inbox.error?.message}</p>
      </EmptyState>
    );
  }

  if (inbox.q) {
    return (
      <EmptyState title="No results">
        <p>No names, phone numbers, emails, messages, notes, or job details match “{inbox.q}”.</p>
      </EmptyState>
    );
  }
  if (inbox.view === "all") {
    return <NoChats />;
  }

  const { title, text } = EMPTY_STATES[inbox.view] ?? {
    title: "No chats in this view",
    text: "Select All to see other chats.",
  };
  return (
    <EmptyState title={title}>
      <p>{text}</p>
    </EmptyState>
  );
}

const EMPTY_STATES: Record<Inbox["view"], { title: string; text: string }> = {
  mine: {
    title: "No chats assigned to you",
    text: "Pick one from All. A chat goes to the first person who claims it or replies.",
  },
  nobodys: {
    title: "No unassigned chats",
    text: "New chats stay here until someone claims them or replies.",
  },
  urgent: { title: "No urgent chats", text: "Urgent chats stay here until someone replies." },
  quiet: {
    title: "No chats have gone quiet",
    text: "When a customer hasn't answered you for 2 days, their chat appears here until you close it or choose an outcome.",
  },
  closed: {
    title: "No closed chats yet",
    text: "Closed chats are saved here, and you can search them anytime.",
  },
};
