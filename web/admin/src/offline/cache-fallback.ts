/** While offline, fills empty queries and threads from the cache. Never overwrites server data. */

import type { Filter } from "@deskbell/core/conversations/filter-and-sort.ts";
import type { LiveEngine } from "@deskbell/core/live/engine.ts";
import { setCountry } from "@deskbell/core/time/locale.ts";
import type { Query } from "@tanstack/react-query";
import { setServerUnreachable } from "../app/offline-status.ts";
import { queryClient } from "../app/query-client.ts";
import { meQuery } from "../app/session.ts";
import { currentCache, loadCache } from "./cache.ts";
import { connectivity } from "./connectivity.ts";
import { cachedList, formatCacheTime } from "./lists-from-cache.ts";

/** Runs before the first render. Uses the cached user if the server is slow to respond. */
export async function restoreOfflineSession(): Promise<void> {
  await loadCache();
  await connectivity.check();
  const { account } = currentCache();
  if (!connectivity.isOffline || !account) {
    return;
  }
  setCountry(account.country);
  queryClient.setQueryData(meQuery.queryKey, account.me);
}

/** Returns a cleanup function. */
export function startCacheFallback(engine: LiveEngine): () => void {
  const cache = queryClient.getQueryCache();

  const update = () => {
    const { account } = currentCache();
    setServerUnreachable(connectivity.isOffline);
    if (!connectivity.isOffline || !account) {
      if (engine.state.asOf) {
        resumeOnline(engine);
      }
      return;
    }
    engine.dispatch({ type: "cut", asOf: formatCacheTime(account.keptAt, Date.now()) });
    cache.getAll().forEach(fillQuery);
  };

  const cleanups = [
    connectivity.watch(),
    connectivity.subscribe(update),
    engine.subscribe(() => fillThread(engine)),
    cache.subscribe((event) => {
      if (event.type === "updated" && event.action.type === "fetch") {
        queueMicrotask(() => fillQuery(event.query));
      }
    }),
  ];
  update();

  return () => {
    setServerUnreachable(false);
    for (const cleanup of cleanups) {
      cleanup();
    }
  };
}

function resumeOnline(engine: LiveEngine): void {
  engine.dispatch({ type: "cut", asOf: null });
  engine.dispatch({ type: "woke" });
  for (const conversationId of engine.state.recent) {
    engine.dispatch({ type: "reread", conversationId });
  }
  void queryClient.refetchQueries({ type: "active", predicate: ({ state }) => state.status === "error" });
}

function fillQuery({ queryKey, state }: Query): void {
  const { account, chats } = currentCache();
  if (!connectivity.isOffline || !account || state.data !== undefined) {
    return;
  }
  const [kind, idOrFilter] = queryKey;
  const all = [...chats.values()].map(({ conversation }) => conversation);
  const options = { updatedAt: account.keptAt };
  if (kind === "conversation") {
    queryClient.setQueryData(queryKey, chats.get(String(idOrFilter))?.conversation, options);
  }
  if (kind === "conversations") {
    queryClient.setQueryData(queryKey, cachedList(all, idOrFilter as Filter, account.me.id), options);
  }
}

/** Each dispatch calls this again, so fill one thread at a time. */
function fillThread(engine: LiveEngine): void {
  if (!connectivity.isOffline) {
    return;
  }
  for (const [conversationId, { phase }] of Object.entries(engine.state.threads)) {
    const messages = currentCache().chats.get(conversationId)?.messages ?? [];
    if (phase !== "ready" && messages.length > 0) {
      return engine.dispatch({ type: "recalled", conversationId, messages });
    }
  }
}
