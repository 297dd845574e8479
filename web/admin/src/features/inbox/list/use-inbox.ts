/** Loads the chat lists for the view selected in the URL. */

import type { Conversation, FollowUp } from "@deskbell/core/api/types.ts";
import {
  flattenPages,
  getSections,
  NEEDS_REPLY,
  needsReply,
  REPLIED,
  type View,
} from "@deskbell/core/conversations/filter-and-sort.ts";
import { useInfiniteQuery, useQuery } from "@tanstack/react-query";
import { useSearch } from "@tanstack/react-router";
import { useMe } from "../../../app/session.ts";
import { followUpsQuery, listQuery, waitingCountQuery } from "../../../conversations/queries.ts";
import { waitingQuery } from "../../../live/chat-notifications.ts";
import { useNowEverySecond } from "../../../time/use-now.ts";

export interface InboxSection {
  title: string;
  conversations: readonly Conversation[];
  hasMore: boolean;
  loadMore: () => void;
}

export interface Inbox {
  view: View;
  q: string;
  sections: readonly InboxSection[];
  /** All displayed chats, in order. */
  conversations: readonly Conversation[];
  /** Number of customers waiting for a reply. Set only in the unfiltered view. */
  waiting: number | undefined;
  state: "loading" | "failed" | "ready";
  error: Error | null;
}

export function useInbox(): Inbox {
  const { view = "all", q = "" } = useSearch({ from: "/shell/inbox" });
  const definitions = getSections(view, q);
  const [first, second, third] = definitions;
  const lists = [
    useInfiniteQuery(listQuery(first?.filter ?? {})),
    useInfiniteQuery({ ...listQuery(second?.filter ?? {}), enabled: second !== undefined }),
    useInfiniteQuery({ ...listQuery(third?.filter ?? {}), enabled: third !== undefined }),
  ];
  const { data: waitingCount } = useQuery(waitingCountQuery);

  const isMainView = !q && (view === "all" || view === "mine");
  const offered = useOfferedChats(isMainView || (!q && view === "nobodys"));

  // Deduplicate: a chat that gets a reply between two fetches briefly appears in both lists.
  const seen = new Set(offered.map(({ id }) => id));
  const loaded = definitions.map((definition, index): InboxSection => {
    const list = lists[index];
    const conversations = flattenPages(list?.data, seen);
    return {
      title: definition.title,
      conversations: definition.withoutUrgent
        ? conversations.filter(({ urgent_since }) => !urgent_since)
        : conversations,
      hasMore: list?.hasNextPage ?? false,
      loadMore: () => {
        if (!list?.isFetchingNextPage) {
          void list?.fetchNextPage();
        }
      },
    };
  });

  const offers = (isUrgent: boolean): InboxSection => ({
    title: NEEDS_REPLY,
    conversations: offered.filter(({ urgent_since }) => !!urgent_since === isUrgent),
    hasMore: false,
    loadMore: () => {},
  });
  // In views with offers, the first list contains the urgent chats.
  const sections = useSectionsWithFollowUps(
    [offers(true), ...loaded.toSpliced(1, 0, offers(false))],
    isMainView,
  );

  const shown = lists.slice(0, definitions.length);
  const progress = shown.some((list) => list.isPending) ? "loading" : "ready";
  const failed = shown.find((list) => list.isError && !list.data);
  return {
    view,
    q,
    sections,
    conversations: sections.flatMap((section) => section.conversations),
    waiting: view === "all" && !q ? waitingCount : undefined,
    state: failed ? "failed" : progress,
    error: failed?.error ?? null,
  };
}

/** Chats offered to the current user. They lead their section and appear under "Mine" while still unassigned. */
function useOfferedChats(enabled: boolean): Conversation[] {
  const me = useMe();
  const waiting = flattenPages(useInfiniteQuery(waitingQuery).data);
  return waiting.filter(({ offer }) => enabled && offer?.to.id === me.id);
}

/** Puts due reminders above answered chats and later ones below. Waiting customers are never moved down. */
function useSectionsWithFollowUps(
  sections: readonly InboxSection[],
  enabled: boolean,
): readonly InboxSection[] {
  const { data = [] } = useQuery(followUpsQuery);
  const dueCount = useNowEverySecond((now) => data.filter(({ due_at }) => Date.parse(due_at) <= now).length);

  const above = sections.filter(({ title }) => title !== REPLIED);
  const waiting = new Set(above.flatMap((section) => section.conversations).map(({ id }) => id));
  const toSection = (title: string, followUps: readonly FollowUp[]): InboxSection => ({
    title,
    conversations: followUps
      .map((item) => item.conversation)
      .filter((item) => !needsReply(item) && !waiting.has(item.id)),
    hasMore: false,
    loadMore: () => {},
  });

  const answered = sections.find(({ title }) => title === REPLIED);
  if (!enabled || !answered) {
    return sections;
  }

  const others = answered.conversations.filter(({ id }) => !data.some((item) => item.conversation.id === id));
  return [
    ...above,
    toSection("Reminders", data.slice(0, dueCount)),
    { ...answered, conversations: others },
    toSection("Later", data.slice(dueCount)),
  ];
}
