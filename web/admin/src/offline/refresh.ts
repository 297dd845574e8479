/** Refreshes the offline cache: two list requests, then one request at a time for each chat with new messages. */
import { api, the } from "../api/client.ts";
import type { Conversation } from "../api/types.ts";
import { queries } from "../app/queries.ts";
import { meQuery } from "../app/session.ts";
import { settingsQuery } from "../features/notifications/data.ts";
import type { Engine } from "../live/engine.ts";
import { type Copy, copy } from "./copy.ts";
import type { KeptChat } from "./database.ts";
import { line } from "./line.ts";
import { followNews, remember } from "./remember.ts";
import { CHATS_MAX, endOf, MESSAGES_MAX, newest } from "./to-copy.ts";

/** With and without new activity. */
const AFTER_MS = { news: 5_000, quiet: 120_000 };
const TIMEOUT_MS = 60_000;

interface Run {
  engine: Engine;
  userId: string;
  /** Updates received since the lists were requested. The response may be older. */
  heard: Map<string, Conversation>;
  stopped: AbortSignal;
}

/** Returns a cleanup function. */
export function keepFresh(engine: Engine, userId: string): () => void {
  const stopped = new AbortController();
  const heard: Run["heard"] = new Map();
  let [isBusy, hasNews, lastAt] = [false, true, 0];
  const run = async () => {
    if (isBusy || line.isCut) return;
    [isBusy, hasNews] = [true, false];
    // The next run retries any failures.
    await refresh(copy(), { engine, userId, heard, stopped: stopped.signal }).catch(() => undefined);
    [isBusy, lastAt] = [false, Date.now()];
  };
  const runIfDue = () => Date.now() - lastAt >= AFTER_MS[hasNews ? "news" : "quiet"] && void run();
  const known = new WeakMap<object, unknown>();
  const unfollow = queries.getQueryCache().subscribe(({ query }) => {
    if (!/^conversations?$/.test(query.queryKey[0]) || known.get(query) === query.state.data) return;
    known.set(query, query.state.data);
    hasNews = true;
  });
  const unhear = followNews(engine, (news) => {
    for (const one of news) heard.set(one.id, one);
    const into = copy();
    const kept = [...into.chats.values()].map(({ conversation }) => conversation);
    if (into.account?.me.id === userId) void remember(into, newest(kept, news), engine.state);
  });
  // Refresh before the app is suspended.
  document.addEventListener("visibilitychange", () => hasNews && void run(), { signal: stopped.signal });
  const timer = setInterval(runIfDue, 1_000);
  void run();
  return () => {
    stopped.abort();
    clearInterval(timer);
    unfollow();
    unhear();
  };
}

async function refresh(into: Copy, { engine, userId, heard, stopped }: Run): Promise<void> {
  const startedAt = Date.now();
  heard.clear();
  const read = await readLists();
  const me = queries.getQueryData(meQuery.queryKey);
  if (stopped.aborted || me?.id !== userId) return;
  const country = queries.getQueryData(settingsQuery.queryKey)?.country ?? into.account?.country ?? null;
  await into.keepAccount({ me, country, keptAt: into.account?.keptAt ?? startedAt });
  await remember(into, newest(read, heard.values()), engine.state);
  for (const { conversation } of [...into.chats.values()].filter(lags)) {
    stopped.throwIfAborted();
    const read = await readEnd(conversation);
    const kept = into.chats.get(conversation.id);
    if (kept) await into.keep([{ ...kept, messages: endOf(read, engine.state.threads[conversation.id]) }]);
  }
  await into.keepAccount({ me, country, keptAt: startedAt });
}

function lags({ conversation, messages }: KeptChat): boolean {
  return (messages.at(-1)?.seq ?? 0) !== conversation.last_seq;
}

async function readLists(): Promise<Conversation[]> {
  const read = (needs_answer: boolean) =>
    the(
      api.GET("/api/v1/conversations", {
        params: { query: { needs_answer, limit: CHATS_MAX } },
        signal: AbortSignal.timeout(TIMEOUT_MS),
      }),
    );
  const lists = await Promise.all([read(true), read(false)]);
  return lists.flatMap(({ conversations }) => conversations);
}

async function readEnd({ id, last_seq }: Conversation) {
  const query = { after_seq: Math.max(0, last_seq - MESSAGES_MAX), limit: MESSAGES_MAX };
  const answer = api.GET("/api/v1/conversations/{id}/messages", {
    params: { path: { id }, query },
    signal: AbortSignal.timeout(TIMEOUT_MS),
  });
  return (await the(answer)).messages;
}
