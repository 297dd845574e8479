/** Refreshes the offline cache: two list requests, then one request at a time for each chat with new messages. */

import type { Conversation } from "@deskbell/core/api/types.ts";
import type { LiveEngine } from "@deskbell/core/live/engine.ts";
import { api, unwrap } from "../api/client.ts";
import { queryClient } from "../app/query-client.ts";
import { meQuery } from "../app/session.ts";
import { settingsQuery } from "../features/notifications/queries.ts";
import { currentCache, type OfflineCache } from "./cache.ts";
import { CHATS_MAX, MESSAGES_MAX, mergeConversations, selectMessagesToCache } from "./cache-policy.ts";
import { connectivity } from "./connectivity.ts";
import type { CachedChat } from "./database.ts";
import { cacheChats, subscribeToUpdates } from "./write-through.ts";

/** With and without new activity. */
const REFRESH_INTERVAL_MS = { news: 5_000, quiet: 120_000 };
const TIMEOUT_MS = 60_000;

interface RefreshContext {
  engine: LiveEngine;
  userId: string;
  /** Updates received since the lists were requested. The response may be older. */
  updates: Map<string, Conversation>;
  stopped: AbortSignal;
}

/** Returns a cleanup function. */
export function startCacheRefresh(engine: LiveEngine, userId: string): () => void {
  const stopped = new AbortController();
  const updates: RefreshContext["updates"] = new Map();
  let isBusy = false;
  let hasUpdates = true;
  let lastAt = 0;

  const run = async () => {
    if (isBusy || connectivity.isOffline) {
      return;
    }
    isBusy = true;
    hasUpdates = false;
    // The next run retries any failures.
    await refresh(currentCache(), { engine, userId, updates, stopped: stopped.signal }).catch(
      () => undefined,
    );
    isBusy = false;
    lastAt = Date.now();
  };
  const runIfDue = () => {
    const intervalMs = REFRESH_INTERVAL_MS[hasUpdates ? "news" : "quiet"];
    if (Date.now() - lastAt >= intervalMs) {
      void run();
    }
  };

  const lastData = new WeakMap<object, unknown>();
  const unsubscribeQueries = queryClient.getQueryCache().subscribe(({ query }) => {
    if (!/^conversations?$/.test(query.queryKey[0]) || lastData.get(query) === query.state.data) {
      return;
    }
    lastData.set(query, query.state.data);
    hasUpdates = true;
  });

  const unsubscribeUpdates = subscribeToUpdates(engine, (news) => {
    for (const chat of news) {
      updates.set(chat.id, chat);
    }
    const cache = currentCache();
    const cached = [...cache.chats.values()].map(({ conversation }) => conversation);
    if (cache.account?.me.id === userId) {
      void cacheChats(cache, mergeConversations(cached, news), engine.state);
    }
  });

  // Refresh before the app is suspended.
  document.addEventListener("visibilitychange", () => hasUpdates && void run(), { signal: stopped.signal });
  const timer = setInterval(runIfDue, 1_000);
  void run();

  return () => {
    stopped.abort();
    clearInterval(timer);
    unsubscribeQueries();
    unsubscribeUpdates();
  };
}

async function refresh(
  cache: OfflineCache,
  { engine, userId, updates, stopped }: RefreshContext,
): Promise<void> {
  const startedAt = Date.now();
  updates.clear();
  const conversations = await fetchLists();
  const me = queryClient.getQueryData(meQuery.queryKey);
  if (stopped.aborted || me?.id !== userId) {
    return;
  }

  const country = queryClient.getQueryData(settingsQuery.queryKey)?.country ?? cache.account?.country ?? null;
  await cache.saveAccount({ me, country, keptAt: cache.account?.keptAt ?? startedAt });
  await cacheChats(cache, mergeConversations(conversations, updates.values()), engine.state);

  for (const { conversation } of [...cache.chats.values()].filter(isStale)) {
    stopped.throwIfAborted();
    const messages = await fetchLatestMessages(conversation);
    const cached = cache.chats.get(conversation.id);
    if (cached) {
      await cache.saveChats([
        { ...cached, messages: selectMessagesToCache(messages, engine.state.threads[conversation.id]) },
      ]);
    }
  }

  await cache.saveAccount({ me, country, keptAt: startedAt });
}

function isStale({ conversation, messages }: CachedChat): boolean {
  return (messages.at(-1)?.seq ?? 0) !== conversation.last_seq;
}

async function fetchLists(): Promise<Conversation[]> {
  const fetchList = (needs_answer: boolean) =>
    unwrap(
      api.GET("/api/v1/conversations", {
        params: { query: { needs_answer, limit: CHATS_MAX } },
        signal: AbortSignal.timeout(TIMEOUT_MS),
      }),
    );
  const lists = await Promise.all([fetchList(true), fetchList(false)]);
  return lists.flatMap(({ conversations }) => conversations);
}

async function fetchLatestMessages({ id, last_seq }: Conversation) {
  const query = { after_seq: Math.max(0, last_seq - MESSAGES_MAX), limit: MESSAGES_MAX };
  const response = api.GET("/api/v1/conversations/{id}/messages", {
    params: { path: { id }, query },
    signal: AbortSignal.timeout(TIMEOUT_MS),
  });
  return (await unwrap(response)).messages;
}
