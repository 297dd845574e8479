/**
 * Fixes HTTP responses made stale by socket updates that arrived mid-request: replays the updates, or refetches if they
 * carried no data. Long lists refetch only their first pages, so the tail is restored too.
 */
import type { InfiniteData, Query, QueryClient, QueryKey } from "@tanstack/react-query";
import type { Conversation, ConversationPage } from "../api/types.ts";
import {
  collapsePages,
  type Filter,
  restoreTail,
  upsertConversation,
} from "../conversations/filter-and-sort.ts";

type Pages = InfiniteData<ConversationPage>;

/** What to reconcile when a query's response arrives. */
interface PendingFetch {
  updates: Map<Conversation["id"], Conversation>;
  needsRefetch?: boolean;
  previousPages?: Pages | undefined;
}

const pendingFetches = new WeakMap<Query, PendingFetch>();

function pendingFetch(query: Query): PendingFetch {
  const pending = pendingFetches.get(query) ?? { updates: new Map() };
  pendingFetches.set(query, pending);
  return pending;
}

/** Writes a conversation to all cached and in-flight queries. */
export function cacheConversation(queries: QueryClient, conversation: Conversation, userId: string): void {
  const cache = queries.getQueryCache();
  const lists = cache.findAll({ queryKey: ["conversations"] });
  const details = cache.findAll({ queryKey: ["conversation", conversation.id], exact: true });
  for (const query of [...lists, ...details]) {
    if (query.state.fetchStatus !== "idle") {
      pendingFetch(query).updates.set(conversation.id, conversation);
    }
    applyUpdates(queries, query, [conversation], userId);
  }
}

function applyUpdates(
  queries: QueryClient,
  query: Query,
  updates: Iterable<Conversation>,
  userId: string,
): void {
  const [kind, filter] = query.queryKey as [string, Filter];
  if (query.state.data === undefined) {
    return;
  }

  for (const conversation of updates) {
    if (kind === "conversation") {
      queries.setQueryData(query.queryKey, conversation);
    } else {
      queries.setQueryData<Pages>(
        query.queryKey,
        (pages) => pages && upsertConversation(pages, filter, conversation, userId),
      );
    }
  }
}

/** Refetches cached queries, and also in-flight initial loads, which TanStack Query skips. */
export function invalidate(queries: QueryClient, queryKey: QueryKey): void {
  for (const query of queries.getQueryCache().findAll({ queryKey })) {
    if (query.state.data === undefined && query.state.fetchStatus !== "idle") {
      pendingFetch(query).needsRefetch = true;
    }
  }
  void queries.invalidateQueries({ queryKey });
}

/** Returns an unsubscribe function. */
export function reconcileStaleResponses(queries: QueryClient, userId: string): () => void {
  return queries.getQueryCache().subscribe((event) => {
    if (event.type !== "updated") {
      return;
    }

    const { query, action } = event;
    const [kind, filter] = query.queryKey as [string, Filter];
    if (action.type === "fetch") {
      pendingFetches.delete(query);
      if (kind === "conversations" && !action.meta?.fetchMore) {
        pendingFetch(query).previousPages = query.state.data;
      }
    }

    if (action.type !== "success" || action.manual) {
      return;
    }
    const { updates, needsRefetch, previousPages } = pendingFetch(query);
    pendingFetches.delete(query);

    // Reattach a list's tail, merged into only as many pages as the next refetch loads.
    if (kind === "conversations") {
      queries.setQueryData<Pages>(
        query.queryKey,
        (list) => list && collapsePages(previousPages ? restoreTail(list, previousPages, filter) : list),
      );
    }

    applyUpdates(queries, query, updates.values(), userId);
    if (needsRefetch) {
      void queries.invalidateQueries({ queryKey: query.queryKey, exact: true });
    }
  });
}
