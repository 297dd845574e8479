/** Puts into the copy at once what the page learns, without a request: the network may be gone in a second. */
import type { Conversation } from "../api/types.ts";
import { queries } from "../app/queries.ts";
import { type Filter, flat, type Pages } from "../conversations/lists.ts";
import type { Engine } from "../live/engine.ts";
import type { LiveState } from "../live/state.ts";
import type { Copy } from "./copy.ts";
import { endOf, latestOf } from "./to-copy.ts";

const listeners = new Set<(news: readonly Conversation[]) => void>();

/** For what the socket tells, also of chats that stand in no list that was read. */
export function hearOfChat(conversation: Conversation): void {
  for (const listener of listeners) listener([conversation]);
}

/** Calls with the chats that the server tells of, and with none when messages come, until it is stopped by what it returns. */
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

/** The latest of these are the copy's chats from now on. Only what has changed is written. */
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
