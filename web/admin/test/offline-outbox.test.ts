import type { Conversation, Message } from "@deskbell/core/api/types.ts";
import { blockedReplies } from "@deskbell/core/live/outbox.ts";
import { reduce } from "@deskbell/core/live/reducer.ts";
import { INITIAL_STATE, isLate, type LiveEvent, type StoredReply } from "@deskbell/core/live/state.ts";
import { describe, expect, test } from "vitest";
import { mergeConversations, selectMessagesToCache } from "../src/offline/cache-policy.ts";
import { cachedList, formatCacheTime } from "../src/offline/lists-from-cache.ts";

const NOW = 1_000_000;
const SAM = { by: "Sam", said: "We come at 3.", upTo: 3 };

const message = (seq: number, client_message_id = `k${seq}`) =>
  ({ id: `m${seq}`, seq, author: "visitor", client_message_id, body: "" }) as Message;
const opened: LiveEvent = { type: "opened", conversation: { id: "c", last_seq: 2 } as Conversation };
const tail = { conversationId: "c", messages: [message(1), message(2)] };
const loaded: LiveEvent = { type: "loaded", ...tail, afterSeq: 0, hasMore: false };
const written = (clientId: string, conversationId = "c"): LiveEvent => ({
  type: "written",
  clientId,
  conversationId,
  body: clientId,
});
const overtaken: LiveEvent = { type: "overtaken", clientId: "a", meanwhile: SAM };

/** Returns the resulting state, the posted replies, and the storage contents. */
function applyEvents(...events: LiveEvent[]) {
  let state = INITIAL_STATE;
  const posts: StoredReply[] = [];
  const storage = new Map<string, StoredReply>();
  for (const event of events) {
    const next = reduce(state, event, { now: NOW, random: () => 0.5 });
    state = next.state;
    for (const effect of next.effects) {
      if (effect.type === "post") {
        posts.push(effect.pending);
      }
      if (effect.type === "keep" || effect.type === "keep_again") {
        storage.set(effect.reply.clientId, JSON.parse(JSON.stringify(effect.reply)));
      }
      if (effect.type === "drop") {
        storage.delete(effect.clientId);
      }
    }
  }
  return { state, posts, bodies: posts.map(({ body }) => body), kept: [...storage.values()] };
}

describe("queued reply", () => {
  const conflictEvents = [opened, loaded, written("a"), written("b"), overtaken];

  test("records the last seen message and is late after 10 seconds", () => {
    const { kept } = applyEvents(opened, loaded, written("a"));
    expect(kept).toMatchObject([{ seenSeq: 2 }]);
    expect(kept.flatMap((reply) => [isLate(reply, NOW + 10_000), isLate(reply, NOW + 10_001)])).toEqual([
      false,
      true,
    ]);
  });

  test("is late after a failed attempt, however short the outage", () => {
    const failed: LiveEvent = {
      type: "not_stored",
      clientId: "a",
      failure: { kind: "passing", retryAfterMs: 0 },
    };
    const { posts } = applyEvents(written("a"), failed, { type: "timer", name: "resend" });
    expect(posts.map((reply) => isLate(reply, NOW))).toEqual([false, true]);
  });

  test("is never late if saved by the previous release", () => {
    const old = { clientId: "a", conversationId: "c", body: "a", writtenAt: 0 };
    expect(applyEvents({ type: "started", outbox: [old] }).posts.map((reply) => isLate(reply, NOW))).toEqual([
      false,
    ]);
  });

  test("counts as waiting after its first failure, along with later replies", () => {
    const events = [written("a"), written("b"), written("x", "other")];
    expect(blockedReplies(applyEvents(...events).state, "c")).toHaveLength(0);
    const { state } = applyEvents(...events, {
      type: "not_stored",
      clientId: "a",
      failure: { kind: "passing", retryAfterMs: 0 },
    });
    expect([blockedReplies(state, "c").length, blockedReplies(state, "other").length]).toEqual([2, 0]);
  });

  test("blocks only its own chat during a conflict, even after a reload", () => {
    const { bodies, kept } = applyEvents(...conflictEvents, written("x", "other"), {
      type: "timer",
      name: "resend",
    });
    expect(bodies).toEqual(["a", "x"]);
    expect(applyEvents({ type: "started", outbox: kept }).bodies).toEqual(["x"]);
  });

  test("skips the check when sent anyway, and clears that conflict for the next reply", () => {
    const { posts } = applyEvents(
      ...conflictEvents,
      { type: "insisted", clientId: "a" },
      { type: "stored", clientId: "a", message: message(4, "a") },
    );
    const sent = posts.slice(1).map((reply) => [reply.body, reply.seenSeq, isLate(reply, NOW)]);
    expect(sent).toEqual([
      ["a", 3, false],
      ["b", 3, true],
    ]);
  });

  test("leaves the next reply to be checked when discarded", () => {
    const { posts } = applyEvents(...conflictEvents, { type: "discarded", clientId: "a" });
    expect(posts.slice(1).map((reply) => [reply.body, reply.seenSeq, isLate(reply, NOW)])).toEqual([
      ["b", 2, true],
    ]);
  });

  test.each([undefined, "Waits for the server"])("shows as waiting in every tab with reason %s", (reason) => {
    const refusal = { kind: "passing", retryAfterMs: 0, ...(reason && { reason }) } as const;
    const broadcasts = [
      applyEvents(written("a")),
      applyEvents(written("a"), { type: "not_stored", clientId: "a", failure: refusal }),
    ]
      .flatMap(({ kept }) => kept)
      .map((answer): LiveEvent => ({ type: "written_elsewhere", reply: answer }));
    expect(blockedReplies(applyEvents(...broadcasts.slice(0, 1)).state, "c")).toEqual([]);
    expect(blockedReplies(applyEvents(...broadcasts).state, "c")).toMatchObject([
      { phase: "elsewhere", reason: reason ?? null },
    ]);
  });

  test("syncs a conflict and its resolution across tabs", () => {
    const toBroadcasts = ({ kept }: { kept: StoredReply[] }) =>
      kept.map((answer): LiveEvent => ({ type: "written_elsewhere", reply: answer }));
    const conflict = toBroadcasts(applyEvents(...conflictEvents));
    expect(applyEvents(...conflict, { type: "timer", name: "adopt" }).bodies).toEqual([]);
    const resolved = toBroadcasts(applyEvents(...conflictEvents, { type: "insisted", clientId: "a" }));
    expect(applyEvents(...conflict, ...resolved).state.outbox[0]).toMatchObject({
      phase: "elsewhere",
      meanwhile: undefined,
    });
  });
});

describe("cached chat", () => {
  const recalled: LiveEvent = { type: "recalled", ...tail };

  test("is marked as cached until loaded, and never overwrites server data", () => {
    expect(applyEvents(opened, recalled).state.threads.c).toMatchObject({
      phase: "ready",
      upTo: 2,
      isCached: true,
    });
    expect(applyEvents(opened, recalled, loaded).state.threads.c?.isCached).toBe(false);
    expect(applyEvents(opened, loaded, recalled).state.threads.c?.isCached).toBe(false);
  });

  test("has its replies checked for conflicts immediately", () => {
    expect(applyEvents(opened, recalled, written("a")).posts.map((reply) => isLate(reply, NOW))).toEqual([
      true,
    ]);
  });

  test("appears in lists that work offline", () => {
    const chats = [{ id: "c", status: "open", waiting_since: null } as Conversation];
    const found = [
      { needs_answer: false },
      { needs_answer: true },
      { q: "c" },
      { status: "closed" } as const,
    ].map((filter) => cachedList(chats, filter, "me")?.pages[0]?.conversations.length);
    expect(found).toEqual([1, 0, undefined, undefined]);
  });

  test("shows the day it was cached, unless today", () => {
    const on = (day: number) => new Date(2026, 2, day, 14, 5).getTime();
    const days = [4, 3, 2].map((day) => formatCacheTime(on(day), on(4)).replace(/\d.*/, ""));
    expect(days).toEqual(["at ", "yesterday at ", "on Monday at "]);
  });
});

test("late response or stale thread doesn't roll back the cache", () => {
  const chat = (last_seq: number) => ({ id: "c", last_seq }) as Conversation;
  expect([mergeConversations([chat(2)], [chat(1)]), mergeConversations([chat(2)], [chat(3)])]).toEqual([
    [chat(2)],
    [chat(3)],
  ]);
  const thread = applyEvents(opened, loaded).state.threads.c;
  expect(selectMessagesToCache([message(1)], thread)).toEqual(tail.messages);
  expect(selectMessagesToCache([message(3)], thread)).toEqual([message(3)]);
});
