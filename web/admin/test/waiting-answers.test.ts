import { describe, expect, test } from "vitest";
import type { Conversation, Message } from "../src/api/types.ts";
import { waitingIn } from "../src/live/outbox.ts";
import { isLate, type LiveEvent, NOTHING, type Stored } from "../src/live/state.ts";
import { step } from "../src/live/step.ts";
import { asOf, listOf } from "../src/offline/from-copy.ts";
import { endOf, newest } from "../src/offline/to-copy.ts";

const NOW = 1_000_000;
const SAM = { by: "Sam", said: "We come at 3.", upTo: 3 };

const message = (seq: number, client_message_id = `k${seq}`) =>
  ({ id: `m${seq}`, seq, author: "visitor", client_message_id, body: "" }) as Message;
const opened: LiveEvent = { type: "opened", conversation: { id: "c", last_seq: 2 } as Conversation };
const end = { conversationId: "c", messages: [message(1), message(2)] };
const loaded: LiveEvent = { type: "loaded", ...end, afterSeq: 0, hasMore: false };
const written = (clientId: string, conversationId = "c"): LiveEvent => ({
  type: "written",
  clientId,
  conversationId,
  body: clientId,
});
const overtaken: LiveEvent = { type: "overtaken", clientId: "a", meanwhile: SAM };

/** Returns the resulting state, the posted replies, and the storage contents. */
function after(...events: LiveEvent[]) {
  let state = NOTHING;
  const posts: Stored[] = [];
  const storage = new Map<string, Stored>();
  for (const event of events) {
    const next = step(state, event, { now: NOW, random: () => 0.5 });
    state = next.state;
    for (const effect of next.effects) {
      if (effect.type === "post") posts.push(effect.pending);
      if (effect.type === "keep" || effect.type === "keep_again")
        storage.set(effect.answer.clientId, JSON.parse(JSON.stringify(effect.answer)));
      if (effect.type === "drop") storage.delete(effect.clientId);
    }
  }
  return { state, posts, bodies: posts.map(({ body }) => body), kept: [...storage.values()] };
}

describe("queued reply", () => {
  const asked = [opened, loaded, written("a"), written("b"), overtaken];

  test("records the last seen message and is late after 10 seconds", () => {
    const { kept } = after(opened, loaded, written("a"));
    expect(kept).toMatchObject([{ seenSeq: 2 }]);
    expect(kept.flatMap((one) => [isLate(one, NOW + 10_000), isLate(one, NOW + 10_001)])).toEqual([
      false,
      true,
    ]);
  });

  test("is never late if saved by the previous release", () => {
    const old = { clientId: "a", conversationId: "c", body: "a", writtenAt: 0 };
    expect(after({ type: "started", outbox: [old] }).posts.map((one) => isLate(one, NOW))).toEqual([false]);
  });

  test("counts as waiting after its first failure, along with later replies", () => {
    const events = [written("a"), written("b"), written("x", "other")];
    expect(waitingIn(after(...events).state, "c")).toHaveLength(0);
    const { state } = after(...events, {
      type: "not_stored",
      clientId: "a",
      refusal: { kind: "passing", retryAfterMs: 0 },
    });
    expect([waitingIn(state, "c").length, waitingIn(state, "other").length]).toEqual([2, 0]);
  });

  test("blocks only its own chat during a conflict, even after a reload", () => {
    const { bodies, kept } = after(...asked, written("x", "other"), { type: "timer", name: "resend" });
    expect(bodies).toEqual(["a", "x"]);
    expect(after({ type: "started", outbox: kept }).bodies).toEqual(["x"]);
  });

  test("skips the check when sent anyway, and clears that conflict for the next reply", () => {
    const { posts } = after(
      ...asked,
      { type: "insisted", clientId: "a" },
      { type: "stored", clientId: "a", message: message(4, "a") },
    );
    const sent = posts.slice(1).map((one) => [one.body, one.seenSeq, isLate(one, NOW)]);
    expect(sent).toEqual([
      ["a", 3, false],
      ["b", 3, true],
    ]);
  });

  test("leaves the next reply to be checked when discarded", () => {
    const { posts } = after(...asked, { type: "discarded", clientId: "a" });
    expect(posts.slice(1).map((one) => [one.body, one.seenSeq, isLate(one, NOW)])).toEqual([["b", 2, true]]);
  });

  test.each([undefined, "Waits for the server"])("shows as waiting in every tab with reason %s", (reason) => {
    const refusal = { kind: "passing", retryAfterMs: 0, ...(reason && { reason }) } as const;
    const heard = [after(written("a")), after(written("a"), { type: "not_stored", clientId: "a", refusal })]
      .flatMap(({ kept }) => kept)
      .map((answer): LiveEvent => ({ type: "written_elsewhere", answer }));
    expect(waitingIn(after(...heard.slice(0, 1)).state, "c")).toEqual([]);
    expect(waitingIn(after(...heard).state, "c")).toMatchObject([
      { phase: "elsewhere", reason: reason ?? null },
    ]);
  });

  test("syncs a conflict and its resolution across tabs", () => {
    const hear = ({ kept }: { kept: Stored[] }) =>
      kept.map((answer): LiveEvent => ({ type: "written_elsewhere", answer }));
    const question = hear(after(...asked));
    expect(after(...question, { type: "timer", name: "adopt" }).bodies).toEqual([]);
    const decided = hear(after(...asked, { type: "insisted", clientId: "a" }));
    expect(after(...question, ...decided).state.outbox[0]).toMatchObject({
      phase: "elsewhere",
      meanwhile: undefined,
    });
  });
});

describe("cached chat", () => {
  const recalled: LiveEvent = { type: "recalled", ...end };

  test("is marked as cached until loaded, and never overwrites server data", () => {
    expect(after(opened, recalled).state.threads.c).toMatchObject({ phase: "ready", upTo: 2, isKept: true });
    expect(after(opened, recalled, loaded).state.threads.c?.isKept).toBe(false);
    expect(after(opened, loaded, recalled).state.threads.c?.isKept).toBe(false);
  });

  test("has its replies checked for conflicts immediately", () => {
    expect(after(opened, recalled, written("a")).posts.map((one) => isLate(one, NOW))).toEqual([true]);
  });

  test("appears in lists that work offline", () => {
    const chats = [{ id: "c", status: "open", waiting_since: null } as Conversation];
    const found = [
      { needs_answer: false },
      { needs_answer: true },
      { q: "c" },
      { status: "closed" } as const,
    ].map((filter) => listOf(chats, filter, "me")?.pages[0]?.conversations.length);
    expect(found).toEqual([1, 0, undefined, undefined]);
  });

  test("shows the day it was cached, unless today", () => {
    const on = (day: number) => new Date(2026, 2, day, 14, 5).getTime();
    const days = [4, 3, 2].map((day) => asOf(on(day), on(4)).replace(/\d.*/, ""));
    expect(days).toEqual(["at ", "yesterday at ", "on Monday at "]);
  });
});

test("late response or stale thread doesn't roll back the cache", () => {
  const chat = (last_seq: number) => ({ id: "c", last_seq }) as Conversation;
  expect([newest([chat(2)], [chat(1)]), newest([chat(2)], [chat(3)])]).toEqual([[chat(2)], [chat(3)]]);
  const thread = after(opened, loaded).state.threads.c;
  expect(endOf([message(1)], thread)).toEqual(end.messages);
  expect(endOf([message(3)], thread)).toEqual([message(3)]);
});
