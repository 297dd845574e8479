/**
 * Fixes HTTP responses made stale by socket updates that arrived mid-request: replays the updates, or refetches if they
 * carried no data. Long lists refetch only their first pages, so the tail is restored too.
 */
import type { InfiniteData, Query, QueryClient, QueryKey } from "@tanstack/react-query";
import type { Conversation, ConversationPage } from "../api/types.ts";
import { continued, type Filter, folded, placed } from "../conversations/lists.ts";

type Pages = InfiniteData<ConversationPage>;
type Heard = Map<Conversation["id"], Conversation>;

/** Bounded by the socket updates received during one request. */
const heard = new WeakMap<Query, Heard>();
const askAgain = new WeakSet<Query>();
const before = new WeakMap<Query, Pages>();

/** Writes a conversation to all cached and in-flight queries. */
export function show(queries: QueryClient, conversation: Conversation, userId: string): void {
  const cache = queries.getQueryCache();
  const lists = cache.findAll({ queryKey: ["conversations"] });
  const itself = cache.findAll({ queryKey: ["conversation", conversation.id], exact: true });
  for (const query of [...lists, ...itself]) {
    if (query.state.fetchStatus !== "idle") remember(query, conversation);
    put(queries, query, [conversation], userId);
  }
}

function remember(query: Query, conversation: Conversation): void {
  const known = heard.get(query) ?? new Map();
  heard.set(query, known.set(conversation.id, conversation));
}

function put(queries: QueryClient, query: Query, news: Iterable<Conversation>, userId: string): void {
  const [kind, filter] = query.queryKey as [string, Filter];
  if (query.state.data === undefined) return;
  for (const conversation of news) {
    if (kind === "conversation") queries.setQueryData(query.queryKey, conversation);
    else
      queries.setQueryData<Pages>(
        query.queryKey,
        (pages) => pages && placed(pages, filter, conversation, userId),
      );
  }
}

/** Refetches cached queries, and also in-flight initial loads, which TanStack Query skips. */
export function outdate(queries: QueryClient, queryKey: QueryKey): void {
  for (const query of queries.getQueryCache().findAll({ queryKey }))
    if (query.state.data === undefined && query.state.fetchStatus !== "idle") askAgain.add(query);
  void queries.invalidateQueries({ queryKey });
}

function remind(query: Query, forMore: boolean): void {
  if (forMore || query.state.data === undefined) before.delete(query);
  else if (query.queryKey[0] === "conversations") before.set(query, query.state.data as Pages);
}

/** Reattaches a list's tail, merged into only as many pages as the next refetch loads. */
function complete(queries: QueryClient, query: Query): void {
  const [kind, filter] = query.queryKey as [string, Filter];
  if (kind !== "conversations") return;
  const known = before.get(query);
  before.delete(query);
  queries.setQueryData<Pages>(
    query.queryKey,
    (list) => list && folded(known ? continued(list, known, filter) : list),
  );
}

/** Returns an unsubscribe function. */
export function mendLateAnswers(queries: QueryClient, userId: string): () => void {
  return queries.getQueryCache().subscribe((event) => {
    if (event.type !== "updated") return;
    const { query, action } = event;
    if (action.type === "fetch") {
      heard.delete(query);
      remind(query, action.meta?.fetchMore !== undefined);
    }
    if (action.type !== "success" || action.manual) return;
    complete(queries, query);
    const news = heard.get(query);
    heard.delete(query);
    if (news) put(queries, query, news.values(), userId);
    if (askAgain.delete(query)) void queries.invalidateQueries({ queryKey: query.queryKey, exact: true });
  });
}
