/** Pure functions that choose which chats and messages to cache. */
import type { Conversation, Message } from "../api/types.ts";
import { shown, type Thread } from "../live/thread.ts";

export const CHATS_MAX = 50;
export const MESSAGES_MAX = 30;

/** Deduplicates by ID. Responses can arrive out of order, so updates with a lower `last_seq` are ignored. */
export function newest(known: readonly Conversation[], news: Iterable<Conversation>): Conversation[] {
  const all = new Map(known.map((one) => [one.id, one]));
  for (const one of news) if (one.last_seq >= (all.get(one.id)?.last_seq ?? 0)) all.set(one.id, one);
  return [...all.values()];
}

export function latestOf(known: readonly Conversation[]): Conversation[] {
  return known
    .filter(({ status }) => status !== "closed")
    .sort((one, other) => Date.parse(other.last_message_at) - Date.parse(one.last_message_at))
    .slice(0, CHATS_MAX);
}

/** Returns the thread's latest messages, or the same `cached` array if nothing is newer. */
export function endOf(kept: readonly Message[], thread: Thread | undefined): readonly Message[] {
  if (thread?.phase !== "ready" || thread.isKept || thread.upTo < (kept.at(-1)?.seq ?? 0)) return kept;
  const end = shown(thread).slice(-MESSAGES_MAX);
  return end.length === kept.length && end.every((one, place) => one === kept[place]) ? kept : end;
}
