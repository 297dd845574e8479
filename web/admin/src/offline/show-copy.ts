/** While offline, fills empty queries and threads from the cache. Never overwrites server data. */
import type { Query } from "@tanstack/react-query";
import { setLineCut } from "../app/network.ts";
import { queries } from "../app/queries.ts";
import { meQuery } from "../app/session.ts";
import type { Filter } from "../conversations/lists.ts";
import type { Engine } from "../live/engine.ts";
import { setCountry } from "../ui/locale.ts";
import { copy, copyOf } from "./copy.ts";
import { asOf, listOf } from "./from-copy.ts";
import { line } from "./line.ts";

/** Runs before the first render. Uses the cached user if the server is slow to respond. */
export async function openApp(): Promise<void> {
  await copyOf();
  await line.check();
  const { account } = copy();
  if (!line.isCut || !account) return;
  setCountry(account.country);
  queries.setQueryData(meQuery.queryKey, account.me);
}

/** Returns a cleanup function. */
export function showCopy(engine: Engine): () => void {
  const cache = queries.getQueryCache();
  const show = () => {
    const { account } = copy();
    setLineCut(line.isCut);
    if (!line.isCut || !account) return engine.state.asOf ? goOn(engine) : undefined;
    engine.dispatch({ type: "cut", asOf: asOf(account.keptAt, Date.now()) });
    cache.getAll().forEach(fillQuery);
  };
  const stops = [
    line.watch(),
    line.subscribe(show),
    engine.subscribe(() => fillThread(engine)),
    cache.subscribe((event) => {
      if (event.type === "updated" && event.action.type === "fetch")
        queueMicrotask(() => fillQuery(event.query));
    }),
  ];
  show();
  return () => {
    setLineCut(false);
    for (const stop of stops) stop();
  };
}

function goOn(engine: Engine): void {
  engine.dispatch({ type: "cut", asOf: null });
  engine.dispatch({ type: "woke" });
  for (const conversationId of engine.state.recent) engine.dispatch({ type: "reread", conversationId });
  void queries.refetchQueries({ type: "active", predicate: ({ state }) => state.status === "error" });
}

function fillQuery({ queryKey, state }: Query): void {
  const { account, chats } = copy();
  if (!line.isCut || !account || state.data !== undefined) return;
  const [kind, which] = queryKey;
  const all = [...chats.values()].map(({ conversation }) => conversation);
  const options = { updatedAt: account.keptAt };
  if (kind === "conversation")
    queries.setQueryData(queryKey, chats.get(String(which))?.conversation, options);
  if (kind === "conversations")
    queries.setQueryData(queryKey, listOf(all, which as Filter, account.me.id), options);
}

/** Each dispatch calls this again, so fill one thread at a time. */
function fillThread(engine: Engine): void {
  if (!line.isCut) return;
  for (const [conversationId, { phase }] of Object.entries(engine.state.threads)) {
    const messages = copy().chats.get(conversationId)?.messages ?? [];
    if (phase !== "ready" && messages.length > 0)
      return engine.dispatch({ type: "recalled", conversationId, messages });
  }
}
