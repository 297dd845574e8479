import type { Conversation, ConversationPage } from "@deskbell/core/api/types.ts";
import { invalidate, reconcileStaleResponses } from "@deskbell/core/live/stale-responses.ts";
import { InfiniteQueryObserver, QueryClient, QueryObserver } from "@tanstack/react-query";
import { afterEach, beforeEach, expect, test } from "vitest";
import { updateConversation } from "../src/live/cache-updates.ts";

const ME = "018f0000-0000-7000-8000-0000000000aa";

const conversation = (last_seq: number) =>
  ({
    id: "018f0000-0000-7000-8000-000000000001",
    status: "open",
    last_seq,
    last_message_at: `2026-07-10T10:00:0${last_seq}Z`,
  }) as Conversation;

let queries: QueryClient;
let stop: () => void;
/** Resolvers of in-flight requests, oldest first. */
let pending: ((response: unknown) => void)[];
const request = () => new Promise<unknown>((resolve) => pending.push(resolve));

beforeEach(() => {
  pending = [];
  queries = new QueryClient({ defaultOptions: { queries: { retry: false } } });
  stop = reconcileStaleResponses(queries, ME);
});

afterEach(() => {
  stop();
  queries.clear();
});

const flush = () => new Promise((resolve) => setTimeout(resolve));

async function respond(value: unknown): Promise<void> {
  pending.shift()?.(value);
  await flush();
}

const page = (last_seq: number): ConversationPage => ({ conversations: [conversation(last_seq)] });

function watchList() {
  const observer = new InfiniteQueryObserver(queries, {
    queryKey: ["conversations", { status: "open" }],
    queryFn: () => request() as Promise<ConversationPage>,
    initialPageParam: "",
    getNextPageParam: ({ next_cursor }) => next_cursor ?? undefined,
  });
  const unsubscribe = observer.subscribe(() => {});
  const previousStop = stop;
  stop = () => [unsubscribe(), previousStop()];
  const seqs = () =>
    observer
      .getCurrentResult()
      .data?.pages.flatMap(({ conversations }) => conversations.map((chat) => chat.last_seq)) ?? [];
  return { seqs, loadMore: () => void observer.fetchNextPage() };
}

function watch(queryKey: readonly unknown[]): () => unknown {
  const observer = new QueryObserver(queries, { queryKey, queryFn: request });
  const unsubscribe = observer.subscribe(() => {});
  const previousStop = stop;
  stop = () => [unsubscribe(), previousStop()];
  return () => observer.getCurrentResult().data;
}

test("in-flight response doesn't overwrite a newer socket update", async () => {
  const { seqs } = watchList();
  await respond(page(1));
  invalidate(queries, ["conversations"]);
  updateConversation(queries, conversation(2), ME);
  expect(seqs()).toEqual([2]);
  await respond(page(1));
  expect(seqs()).toEqual([2]);
});

test("applies updates received before the first response", async () => {
  const { seqs } = watchList();
  const detail = watch(["conversation", conversation(1).id]);
  updateConversation(queries, conversation(2), ME);
  await respond(page(1));
  await respond(conversation(1));
  expect(seqs()).toEqual([2]);
  expect(detail()).toEqual(conversation(2));
});

test("doesn't replay updates received before the request", async () => {
  const { seqs } = watchList();
  await respond(page(1));
  updateConversation(queries, conversation(2), ME);
  invalidate(queries, ["conversations"]);
  await respond(page(3));
  expect(seqs()).toEqual([3]);
});

test("refetches the start of a long list and keeps the rest", async () => {
  const chats = (...minutes: number[]) => ({
    conversations: minutes.map((minute) => ({
      ...conversation(minute),
      id: `${minute}`,
      last_message_at: `2026-07-10T10:${minute}:00Z`,
    })),
    next_cursor: `${minutes.at(-1)}`,
  });
  const { seqs, loadMore } = watchList();
  await respond(chats(50, 49));
  for (const minute of [48, 46, 44]) {
    loadMore();
    await respond(chats(minute, minute - 1));
  }
  expect(seqs()).toEqual([50, 49, 48, 47, 46, 45, 44, 43]);
  invalidate(queries, ["conversations"]);
  // One chat was added and one removed.
  await respond(chats(51, 50));
  await respond(chats(48, 47));
  expect(pending).toHaveLength(0);
  expect(seqs()).toEqual([51, 50, 48, 47, 46, 45, 44, 43]);
  loadMore();
  await respond(chats(42, 41));
  expect(seqs().slice(-4)).toEqual([44, 43, 42, 41]);
});

test("refetches once when invalidated during the initial load", async () => {
  const counts = watch(["counts"]);
  invalidate(queries, ["counts"]);
  invalidate(queries, ["counts"]);
  await respond("then");
  expect(pending).toHaveLength(1);
  await respond("now");
  expect(counts()).toBe("now");
  expect(pending).toHaveLength(0);
});
