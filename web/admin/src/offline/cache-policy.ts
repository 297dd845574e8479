/** Pure functions that choose which chats and messages to cache. */
import type { Conversation, Message } from "@deskbell/core/api/types.ts";
import { type Thread, visibleMessages } from "@deskbell/core/live/thread.ts";

export const CHATS_MAX = 50;
export const MESSAGES_MAX = 30;

/** Deduplicates by ID. Responses can arrive out of order, so updates with a lower `last_seq` are ignored. */
export function mergeConversations(
  known: readonly Conversation[],
  updates: Iterable<Conversation>,
): Conversation[] {
  const all = new Map(known.map((chat) => [chat.id, chat]));
  for (const update of updates) {
    if (update.last_seq >= (all.get(update.id)?.last_seq ?? 0)) {
      all.set(update.id, update);
    }
  }
  return [...all.values()];
}

export function selectChatsToCache(known: readonly Conversation[]): Conversation[] {
  return known
    .filter(({ status }) => status !== "closed")
    .sort((a, b) => Date.parse(b.last_message_at) - Date.parse(a.last_message_at))
    .slice(0, CHATS_MAX);
}

/** Returns the thread's latest messages, or the same `cached` array if nothing is newer. */
export function selectMessagesToCache(
  cached: readonly Message[],
  thread: Thread | undefined,
): readonly Message[] {
  if (thread?.phase !== "ready" || thread.isCached || thread.upTo < (cached.at(-1)?.seq ?? 0)) {
    return cached;
  }
  const tail = visibleMessages(thread).slice(-MESSAGES_MAX);
  return tail.length === cached.length && tail.every((message, index) => message === cached[index])
    ? cached
    : tail;
}
