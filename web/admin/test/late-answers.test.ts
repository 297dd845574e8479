import { InfiniteQueryObserver, QueryClient, QueryObserver } from "@tanstack/react-query";
import { afterEach, beforeEach, expect, test } from "vitest";
import type { Conversation, ConversationPage } from "../src/api/types.ts";
import { mendLateAnswers, outdate } from "../src/live/late-answers.ts";
import { learn } from "../src/live/news.ts";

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
let asked: ((answer: unknown) => void)[];
const ask = () => new Promise<unknown>((resolve) => asked.push(resolve));

beforeEach(() => {
  asked = [];
  queries = new QueryClient({ defaultOptions: { queries: { retry: false } } });
  stop = mendLateAnswers(queries, ME);
});

afterEach(() => {
  stop();
  queries.clear();
});

const settled = () => new Promise((resolve) => setTimeout(resolve));

async function answer(value: unknown): Promise<void> {
  asked.shift()?.(value);
  await settled();
}

const page = (last_seq: number): ConversationPage => ({ conversations: [conversation(last_seq)] });

function watchList() {
  const observer = new InfiniteQueryObserver(queries, {
    queryKey: ["conversations", { status: "open" }],
    queryFn: () => ask() as Promise<ConversationPage>,
    initialPageParam: "",
    getNextPageParam: ({ next_cursor }) => next_cursor ?? undefined,
  });
  const end = observer.subscribe(() => {});
  const before = stop;
  stop = () => [end(), before()];
  const seqs = () =>
    observer
      .getCurrentResult()
      .data?.pages.flatMap(({ conversations }) => conversations.map((one) => one.last_seq)) ?? [];
  return { seqs, more: () => void observer.fetchNextPage() };
}

function watch(queryKey: readonly unknown[]): () => unknown {
  const observer = new QueryObserver(queries, { queryKey, queryFn: ask });
  const end = observer.subscribe(() => {});
  const before = stop;
  stop = () => [end(), before()];
  return () => observer.getCurrentResult().data;
}

test("in-flight response doesn't overwrite a newer socket update", async () => {
  const { seqs } = watchList();
  await answer(page(1));
  outdate(queries, ["conversations"]);
  learn(queries, conversation(2), ME);
  expect(seqs()).toEqual([2]);
  await answer(page(1));
  expect(seqs()).toEqual([2]);
});

test("applies updates received before the first response", async () => {
  const { seqs } = watchList();
  const one = watch(["conversation", conversation(1).id]);
  learn(queries, conversation(2), ME);
  await answer(page(1));
  await answer(conversation(1));
  expect(seqs()).toEqual([2]);
  expect(one()).toEqual(conversation(2));
});

test("doesn't replay updates received before the request", async () => {
  const { seqs } = watchList();
  await answer(page(1));
  learn(queries, conversation(2), ME);
  outdate(queries, ["conversations"]);
  await answer(page(3));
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
  const { seqs, more } = watchList();
  await answer(chats(50, 49));
  for (const minute of [48, 46, 44]) {
    more();
    await answer(chats(minute, minute - 1));
  }
  expect(seqs()).toEqual([50, 49, 48, 47, 46, 45, 44, 43]);
  outdate(queries, ["conversations"]);
  // One chat was added and one removed.
  await answer(chats(51, 50));
  await answer(chats(48, 47));
  expect(asked).toHaveLength(0);
  expect(seqs()).toEqual([51, 50, 48, 47, 46, 45, 44, 43]);
  more();
  await answer(chats(42, 41));
  expect(seqs().slice(-4)).toEqual([44, 43, 42, 41]);
});

test("refetches once when invalidated during the initial load", async () => {
  const counts = watch(["counts"]);
  outdate(queries, ["counts"]);
  outdate(queries, ["counts"]);
  await answer("then");
  expect(asked).toHaveLength(1);
  await answer("now");
  expect(counts()).toBe("now");
  expect(asked).toHaveLength(0);
});
