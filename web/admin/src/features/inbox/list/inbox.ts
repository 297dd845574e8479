/** The lists behind the view that the address names. */
import { useInfiniteQuery, useQuery } from "@tanstack/react-query";
import { useSearch } from "@tanstack/react-router";
import type { Conversation } from "../../../api/types.ts";
import { flat, type Section, sectionsOf, type View } from "../../../conversations/lists.ts";
import { countsQuery, listQuery } from "../../../conversations/queries.ts";

export interface Part extends Section {
  conversations: readonly Conversation[];
  hasMore: boolean;
  loadMore: () => void;
}

export interface Inbox {
  view: View;
  q: string;
  parts: readonly Part[];
  /** All that is shown, in order. */
  conversations: readonly Conversation[];
  /** How many customers wait for an answer, where all of them are shown. */
  waiting: number | undefined;
  state: "loading" | "failed" | "ready";
  error: Error | null;
}

const NO_SECTION: Section = { title: "", filter: {} };

export function useInbox(): Inbox {
  const { view = "all", q = "" } = useSearch({ from: "/shell/inbox" });
  const sections = sectionsOf(view, q);
  const [first = NO_SECTION, second, third] = sections;
  const lists = [
    useInfiniteQuery(listQuery(first.filter)),
    useInfiniteQuery({ ...listQuery(second?.filter ?? {}), enabled: second !== undefined }),
    useInfiniteQuery({ ...listQuery(third?.filter ?? {}), enabled: third !== undefined }),
  ];
  const { data: counts } = useQuery(countsQuery);
  // Whoever is answered between two answers of the server stands in both for a moment.
  const seen = new Set<string>();
  const parts = sections.map((section, index): Part => {
    const list = lists[index];
    const conversations = flat(list?.data, seen);
    return {
      ...section,
      conversations: section.withoutUrgent
        ? conversations.filter(({ urgent_since }) => !urgent_since)
        : conversations,
      hasMore: list?.hasNextPage ?? false,
      loadMore: () => {
        if (!list?.isFetchingNextPage) void list?.fetchNextPage();
      },
    };
  });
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
