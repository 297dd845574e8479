/** What the copy is made of: the chats that are known, and the messages that the page has. Pure. */
import type { Conversation, Message } from "../api/types.ts";
import { shown, type Thread } from "../live/thread.ts";

export const CHATS_MAX = 50;
export const MESSAGES_MAX = 30;

/** Each chat once. Answers overtake each other, so news with fewer messages are none. */
export function newest(known: readonly Conversation[], news: Iterable<Conversation>): Conversation[] {
  const all = new Map(known.map((one) => [one.id, one]));
  for (const one of news) if (one.last_seq >= (all.get(one.id)?.last_seq ?? 0)) all.set(one.id, one);
  return [...all.values()];
}

/** The chats to keep. */
export function latestOf(known: readonly Conversation[]): Conversation[] {
  return known
    .filter(({ status }) => status !== "closed")
    .sort((one, other) => Date.parse(other.last_message_at) - Date.parse(one.last_message_at))
    .slice(0, CHATS_MAX);
}

/** The end of the chat as the page has it, or `kept` itself if the page has nothing newer. */
export function endOf(kept: readonly Message[], thread: Thread | undefined): readonly Message[] {
  if (thread?.phase !== "ready" || thread.isKept || thread.upTo < (kept.at(-1)?.seq ?? 0)) return kept;
  const end = shown(thread).slice(-MESSAGES_MAX);
  return end.length === kept.length && end.every((one, place) => one === kept[place]) ? kept : end;
}
