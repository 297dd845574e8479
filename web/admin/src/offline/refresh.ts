/** Keeps the copy fresh: two requests for the lists, and one after another for each chat that has new messages. */
import { api, the } from "../api/client.ts";
import type { Conversation } from "../api/types.ts";
import { queries } from "../app/queries.ts";
import { meQuery } from "../app/session.ts";
import { settingsQuery } from "../features/notifications/data.ts";
import { type Copy, copy } from "./copy.ts";
import type { KeptChat } from "./database.ts";
import { line } from "./line.ts";

const CHATS_MAX = 50;
const MESSAGES_MAX = 30;
/** After news, and without any. */
const AFTER_MS = { news: 5_000, quiet: 120_000 };
const TIMEOUT_MS = 60_000;

/** Until it is stopped by what it returns. */
export function keepFresh(userId: string): () => void {
  const stopped = new AbortController();
  let [isBusy, hasNews, lastAt] = [false, true, 0];
  const run = async () => {
    if (isBusy || line.isCut) return;
    [isBusy, hasNews] = [true, false];
    // What has failed is made up for the next time.
    await refresh(copy(), userId, stopped.signal).catch(() => undefined);
    [isBusy, lastAt] = [false, Date.now()];
  };
  const runIfDue = () => Date.now() - lastAt >= AFTER_MS[hasNews ? "news" : "quiet"] && void run();
  const known = new WeakMap<object, unknown>();
  const unfollow = queries.getQueryCache().subscribe(({ query }) => {
    if (!/^conversations?$/.test(query.queryKey[0]) || known.get(query) === query.state.data) return;
    known.set(query, query.state.data);
    hasNews = true;
  });
  // The phone goes into the pocket.
  document.addEventListener("visibilitychange", () => hasNews && void run(), { signal: stopped.signal });
  const timer = setInterval(runIfDue, 1_000);
  void run();
  return () => {
    stopped.abort();
    clearInterval(timer);
    unfollow();
  };
}

async function refresh(into: Copy, userId: string, stopped: AbortSignal): Promise<void> {
  const startedAt = Date.now();
  const latest = await readLatest();
  const me = queries.getQueryData(meQuery.queryKey);
  if (stopped.aborted || me?.id !== userId) return;
  const country = queries.getQueryData(settingsQuery.queryKey)?.country ?? into.account?.country ?? null;
  await into.keepAccount({ me, country, keptAt: into.account?.keptAt ?? startedAt });
  for (const id of into.chats.keys()) if (!latest.some((one) => one.id === id)) await into.drop(id);
  const chats = latest.map((conversation) => ({
    conversation,
    messages: into.chats.get(conversation.id)?.messages ?? [],
  }));
  await into.keep(chats);
  for (const { conversation } of chats.filter(lags)) {
    stopped.throwIfAborted();
    await into.keep([{ conversation, messages: await readEnd(conversation) }]);
  }
  await into.keepAccount({ me, country, keptAt: startedAt });
}

function lags({ conversation, messages }: KeptChat): boolean {
  return (messages.at(-1)?.seq ?? 0) !== conversation.last_seq;
}

async function readLatest(): Promise<Conversation[]> {
  const read = (needs_answer: boolean) =>
    the(
      api.GET("/api/v1/conversations", {
        params: { query: { needs_answer, limit: CHATS_MAX } },
        signal: AbortSignal.timeout(TIMEOUT_MS),
      }),
    );
  const lists = await Promise.all([read(true), read(false)]);
  return lists
    .flatMap(({ conversations }) => conversations)
    .sort((one, other) => Date.parse(other.last_message_at) - Date.parse(one.last_message_at))
    .slice(0, CHATS_MAX);
}

async function readEnd({ id, last_seq }: Conversation) {
  const query = { after_seq: Math.max(0, last_seq - MESSAGES_MAX), limit: MESSAGES_MAX };
  const answer = api.GET("/api/v1/conversations/{id}/messages", {
    params: { path: { id }, query },
    signal: AbortSignal.timeout(TIMEOUT_MS),
  });
  return (await the(answer)).messages;
}
