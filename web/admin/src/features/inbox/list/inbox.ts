/** Loads the chat lists for the view selected in the URL. */
import { useInfiniteQuery, useQuery } from "@tanstack/react-query";
import { useSearch } from "@tanstack/react-router";
import type { Conversation, FollowUp } from "../../../api/types.ts";
import { useMe } from "../../../app/session.ts";
import { ANSWERED, flat, NEED_ANSWER, sectionsOf, type View, waits } from "../../../conversations/lists.ts";
import { countsQuery, followUpsQuery, listQuery } from "../../../conversations/queries.ts";
import { waitingQuery } from "../../../live/announce.ts";
import { useNow } from "../clock.ts";

export interface Part {
  title: string;
  conversations: readonly Conversation[];
  hasMore: boolean;
  loadMore: () => void;
}

export interface Inbox {
  view: View;
  q: string;
  parts: readonly Part[];
  /** All displayed chats, in order. */
  conversations: readonly Conversation[];
  /** Number of customers waiting for a reply. Set only in the unfiltered view. */
  waiting: number | undefined;
  state: "loading" | "failed" | "ready";
  error: Error | null;
}

export function useInbox(): Inbox {
  const { view = "all", q = "" } = useSearch({ from: "/shell/inbox" });
  const sections = sectionsOf(view, q);
  const [first, second, third] = sections;
  const lists = [
    useInfiniteQuery(listQuery(first?.filter ?? {})),
    useInfiniteQuery({ ...listQuery(second?.filter ?? {}), enabled: second !== undefined }),
    useInfiniteQuery({ ...listQuery(third?.filter ?? {}), enabled: third !== undefined }),
  ];
  const { data: counts } = useQuery(countsQuery);
  const isDesk = !q && (view === "all" || view === "mine");
  const offered = useOffered(isDesk || (!q && view === "nobodys"));
  // Deduplicate: a chat that gets a reply between two fetches briefly appears in both lists.
  const seen = new Set(offered.map(({ id }) => id));
  const read = sections.map((section, index): Part => {
    const list = lists[index];
    const conversations = flat(list?.data, seen);
    return {
      title: section.title,
      conversations: section.withoutUrgent
        ? conversations.filter(({ urgent_since }) => !urgent_since)
        : conversations,
      hasMore: list?.hasNextPage ?? false,
      loadMore: () => {
        if (!list?.isFetchingNextPage) void list?.fetchNextPage();
      },
    };
  });
  const offers = (isUrgent: boolean): Part => ({
    title: NEED_ANSWER,
    conversations: offered.filter(({ urgent_since }) => !!urgent_since === isUrgent),
    hasMore: false,
    loadMore: () => {},
  });
  // In views with offers, the first list contains the urgent chats.
  const parts = useFollowUpsAmong([offers(true), ...read.toSpliced(1, 0, offers(false))], isDesk);
  const shown = lists.slice(0, sections.length);
  const loading = shown.some((list) => list.isPending);
  const failed = shown.find((list) => list.isError && !list.data);
  return {
    view,
    q,
    parts,
    conversations: parts.flatMap((part) => part.conversations),
    waiting: view === "all" && !q ? counts?.waiting : undefined,
    state: failed ? "failed" : loading ? "loading" : "ready",
    error: failed?.error ?? null,
  };
}

/** Chats offered to the current user. They lead their section and appear under "Mine" while still unassigned. */
function useOffered(isWanted: boolean): Conversation[] {
  const me = useMe();
  const waiting = flat(useInfiniteQuery(waitingQuery).data);
  return waiting.filter(({ offer }) => isWanted && offer?.to.id === me.id);
}

/** Puts due reminders above answered chats and later ones below. Waiting customers are never moved down. */
function useFollowUpsAmong(parts: readonly Part[], isWanted: boolean): readonly Part[] {
  const { data = [] } = useQuery(followUpsQuery);
  const dueCount = useNow((now) => data.filter(({ due_at }) => Date.parse(due_at) <= now).length);
  const above = parts.filter(({ title }) => title !== ANSWERED);
  const waiting = new Set(above.flatMap((part) => part.conversations).map(({ id }) => id));
  const partOf = (title: string, some: readonly FollowUp[]): Part => ({
    title,
    conversations: some.map((one) => one.conversation).filter((one) => !waits(one) && !waiting.has(one.id)),
    hasMore: false,
    loadMore: () => {},
  });
  const answered = parts.find(({ title }) => title === ANSWERED);
  if (!isWanted || !answered) return parts;
  const others = answered.conversations.filter(({ id }) => !data.some((one) => one.conversation.id === id));
  return [
    ...above,
    partOf("Reminders", data.slice(0, dueCount)),
    { ...answered, conversations: others },
    partOf("Later", data.slice(dueCount)),
  ];
}
