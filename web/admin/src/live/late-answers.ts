/**
 * Answers that news have overtaken: asked for before the news came, arrived after them. Such an answer tells how things
 * were. What was heard meanwhile is put into it again, and what can only be asked for is asked for once more. Of a long
 * list only the beginning is asked for again; the rest is put back, too.
 */
import type { InfiniteData, Query, QueryClient, QueryKey } from "@tanstack/react-query";
import type { Conversation, ConversationPage } from "../api/types.ts";
import { continued, type Filter, folded, placed } from "../conversations/lists.ts";

type Pages = InfiniteData<ConversationPage>;
type Heard = Map<Conversation["id"], Conversation>;

/** What was heard since the query was last asked. At most what one socket tells during one request. */
const heard = new WeakMap<Query, Heard>();
const askAgain = new WeakSet<Query>();
/** Lists as they were when they were asked for again. */
const before = new WeakMap<Query, Pages>();

/** Puts a conversation as it is now wherever it is shown, or will be once its answer is here. */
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

/** Has what was read asked for again; also what is being asked for the first time, which the library leaves as it is. */
export function outdate(queries: QueryClient, queryKey: QueryKey): void {
  for (const query of queries.getQueryCache().findAll({ queryKey }))
    if (query.state.data === undefined && query.state.fetchStatus !== "idle") askAgain.add(query);
  void queries.invalidateQueries({ queryKey });
}

function remind(query: Query, forMore: boolean): void {
  if (forMore || query.state.data === undefined) before.delete(query);
  else if (query.queryKey[0] === "conversations") before.set(query, query.state.data as Pages);
}

/** Gives a list its end back, in as few pages as are read the next time. */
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

/** Mends late answers, for as long as it is not stopped by what it returns. */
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
