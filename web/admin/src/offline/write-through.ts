/** Writes data to the offline cache as soon as the page receives it, since the network may drop at any moment. */
import type { Conversation } from "@deskbell/core/api/types.ts";
import {
  type ConversationPages,
  type Filter,
  flattenPages,
} from "@deskbell/core/conversations/filter-and-sort.ts";
import type { LiveEngine } from "@deskbell/core/live/engine.ts";
import type { LiveState } from "@deskbell/core/live/state.ts";
import { queryClient } from "../app/query-client.ts";
import type { OfflineCache } from "./cache.ts";
import { selectChatsToCache, selectMessagesToCache } from "./cache-policy.ts";

const listeners = new Set<(updates: readonly Conversation[]) => void>();

/** Receives socket updates, including for chats that aren't in a loaded list. */
export function recordChatUpdate(conversation: Conversation): void {
  for (const listener of listeners) {
    listener([conversation]);
  }
}

/** Calls `onUpdate` with updated chats, or an empty list when messages arrive. Returns an unsubscribe function. */
export function subscribeToUpdates(
  engine: LiveEngine,
  onUpdate: (updates: readonly Conversation[]) => void,
): () => void {
  let { threads } = engine.state;
  listeners.add(onUpdate);

  const cleanups = [
    () => listeners.delete(onUpdate),
    engine.subscribe(() => {
      if (threads === engine.state.threads) {
        return;
      }
      threads = engine.state.threads;
      onUpdate([]);
    }),
    queryClient.getQueryCache().subscribe((event) => {
      if (event.type !== "updated" || event.action.type !== "success" || event.action.manual) {
        return;
      }

      const [kind, filter] = event.query.queryKey as [string, Filter];
      const { data } = event.query.state;
      if (kind === "conversation") {
        onUpdate([data as Conversation]);
      }
      if (kind === "conversations" && filter.q === undefined) {
        onUpdate(flattenPages(data as ConversationPages));
      }
    }),
  ];

  return () => {
    for (const cleanup of cleanups) {
      cleanup();
    }
  };
}

/** Replaces the cached chats with the most recent of `known`, writing only changes. */
export function cacheChats(
  cache: OfflineCache,
  known: readonly Conversation[],
  { threads }: LiveState,
): Promise<unknown> {
  const latest = selectChatsToCache(known);
  const evicted = [...cache.chats.keys()].filter((id) => !latest.some((chat) => chat.id === id));
  const changed = latest.flatMap((conversation) => {
    const cached = cache.chats.get(conversation.id);
    const messages = selectMessagesToCache(cached?.messages ?? [], threads[conversation.id]);
    const isUnchanged = cached?.conversation === conversation && cached.messages === messages;
    return isUnchanged ? [] : [{ conversation, messages }];
  });

  return Promise.all([
    ...evicted.map((id) => cache.evict(id)),
    changed.length > 0 && cache.saveChats(changed),
  ]);
}
