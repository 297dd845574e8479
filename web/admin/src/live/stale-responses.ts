/**
 * Fixes HTTP responses made stale by socket updates that arrived mid-request: replays the updates, or refetches if they
 * carried no data. Long lists refetch only their first pages, so the tail is restored too.
 */
import type { InfiniteData, Query, QueryClient, QueryKey } from "@tanstack/react-query";
import type { Conversation, ConversationPage } from "../api/types.ts";
import { collapsePages, type Filter, restoreTail, upsertConversation } from "../conversations/lists.ts";

type Pages = InfiniteData<ConversationPage>;
type Updates = Map<Conversation["id"], Conversation>;

/** Bounded by the socket updates received during one request. */
const updatesDuringFetch = new WeakMap<Query, Updates>();
const needsRefetch = new WeakSet<Query>();
const pagesBeforeRefetch = new WeakMap<Query, Pages>();

/** Writes a conversation to all cached and in-flight queries. */
export function cacheConversation(queries: QueryClient, conversation: Conversation, userId: string): void {
  const cache = queries.getQueryCache();
  const lists = cache.findAll({ queryKey: ["conversations"] });
  const details = cache.findAll({ queryKey: ["conversation", conversation.id], exact: true });
  for (const query of [...lists, ...details]) {
    if (query.state.fetchStatus !== "idle") recordUpdate(query, conversation);
    applyUpdates(queries, query, [conversation], userId);
  }
}

function recordUpdate(query: Query, conversation: Conversation): void {
  const previous = updatesDuringFetch.get(query) ?? new Map();
  updatesDuringFetch.set(query, previous.set(conversation.id, conversation));
}

function applyUpdates(
  queries: QueryClient,
  query: Query,
  updates: Iterable<Conversation>,
  userId: string,
): void {
  const [kind, filter] = query.queryKey as [string, Filter];
  if (query.state.data === undefined) return;
  for (const conversation of updates) {
    if (kind === "conversation") queries.setQueryData(query.queryKey, conversation);
    else
      queries.setQueryData<Pages>(
        query.queryKey,
        (pages) => pages && upsertConversation(pages, filter, conversation, userId),
      );
  }
}

/** Refetches cached queries, and also in-flight initial loads, which TanStack Query skips. */
export function invalidate(queries: QueryClient, queryKey: QueryKey): void {
  for (const query of queries.getQueryCache().findAll({ queryKey }))
    if (query.state.data === undefined && query.state.fetchStatus !== "idle") needsRefetch.add(query);
  void queries.invalidateQueries({ queryKey });
}

function snapshotPages(query: Query, isFetchingMore: boolean): void {
  if (isFetchingMore || query.state.data === undefined) pagesBeforeRefetch.delete(query);
  else if (query.queryKey[0] === "conversations") pagesBeforeRefetch.set(query, query.state.data as Pages);
}

/** Reattaches a list's tail, merged into only as many pages as the next refetch loads. */
function withLoadedPages(queries: QueryClient, query: Query): void {
  const [kind, filter] = query.queryKey as [string, Filter];
  if (kind !== "conversations") return;
  const previous = pagesBeforeRefetch.get(query);
  pagesBeforeRefetch.delete(query);
  queries.setQueryData<Pages>(
    query.queryKey,
    (list) => list && collapsePages(previous ? restoreTail(list, previous, filter) : list),
  );
}

/** Returns an unsubscribe function. */
export function reconcileStaleResponses(queries: QueryClient, userId: string): () => void {
  return queries.getQueryCache().subscribe((event) => {
    if (event.type !== "updated") return;
    const { query, action } = event;
    if (action.type === "fetch") {
      updatesDuringFetch.delete(query);
      snapshotPages(query, action.meta?.fetchMore !== undefined);
    }
    if (action.type !== "success" || action.manual) return;
    withLoadedPages(queries, query);
    const updates = updatesDuringFetch.get(query);
    updatesDuringFetch.delete(query);
    if (updates) applyUpdates(queries, query, updates.values(), userId);
    if (needsRefetch.delete(query)) void queries.invalidateQueries({ queryKey: query.queryKey, exact: true });
  });
}
