/** Writes data to the offline cache as soon as the page receives it, since the network may drop at any moment. */
import type { Conversation } from "../api/types.ts";
import { queries } from "../app/queries.ts";
import { type Filter, flat, type Pages } from "../conversations/lists.ts";
import type { Engine } from "../live/engine.ts";
import type { LiveState } from "../live/state.ts";
import type { Copy } from "./copy.ts";
import { endOf, latestOf } from "./to-copy.ts";

const listeners = new Set<(news: readonly Conversation[]) => void>();

/** Receives socket updates, including for chats that aren't in a loaded list. */
export function hearOfChat(conversation: Conversation): void {
  for (const listener of listeners) listener([conversation]);
}

/** Calls `onUpdate` with updated chats, or an empty list when messages arrive. Returns an unsubscribe function. */
export function followNews(engine: Engine, hear: (news: readonly Conversation[]) => void): () => void {
  let { threads } = engine.state;
  listeners.add(hear);
  const stops = [
    () => listeners.delete(hear),
    engine.subscribe(() => {
      if (threads === engine.state.threads) return;
      threads = engine.state.threads;
      hear([]);
    }),
    queries.getQueryCache().subscribe((event) => {
      if (event.type !== "updated" || event.action.type !== "success" || event.action.manual) return;
      const [kind, filter] = event.query.queryKey as [string, Filter];
      const { data } = event.query.state;
      if (kind === "conversation") hear([data as Conversation]);
      if (kind === "conversations" && filter.q === undefined) hear(flat(data as Pages));
    }),
  ];
  return () => {
    for (const stop of stops) stop();
  };
}

/** Replaces the cached chats with the most recent of `known`, writing only changes. */
export function remember(
  into: Copy,
  known: readonly Conversation[],
  { threads }: LiveState,
): Promise<unknown> {
  const latest = latestOf(known);
  const gone = [...into.chats.keys()].filter((id) => !latest.some((one) => one.id === id));
  const changed = latest.flatMap((conversation) => {
    const kept = into.chats.get(conversation.id);
    const messages = endOf(kept?.messages ?? [], threads[conversation.id]);
    return kept?.conversation === conversation && kept.messages === messages
      ? []
      : [{ conversation, messages }];
  });
  return Promise.all([...gone.map((id) => into.drop(id)), changed.length > 0 && into.keep(changed)]);
}
