import fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { Conversation, Message } from "../src/api/types.ts";
import { type Effect, type LiveEvent, NOTHING } from "../src/live/state.ts";
import { step } from "../src/live/step.ts";
import { shown } from "../src/live/thread.ts";

const ID = "c1";

function message(seq: number, parts: Partial<Message> = {}): Message {
  return {
    id: `m${seq}`,
    seq,
    author: "visitor",
    client_message_id: `k${seq}`,
    body: `${seq}`,
    created_at: "2026-03-01T10:00:00Z",
    ...parts,
  };
}

function conversation(last_seq: number): Conversation {
  return { id: ID, status: "waiting", last_seq, created_at: "", last_message_at: "" } as Conversation;
}

/** Drives the reducer with a frozen clock. */
function panel(state = NOTHING) {
  const all: Effect[] = [];
  return {
    get state() {
      return state;
    },
    get bodies() {
      const thread = state.threads[ID];
      return thread ? shown(thread).map(({ body }) => body) : [];
    },
    do(...events: LiveEvent[]): Effect[] {
      const effects = events.flatMap((event) => {
        const next = step(state, event, { now: 1_000_000, random: () => 0.5 });
        state = next.state;
        return next.effects;
      });
      all.push(...effects);
      return effects;
    },
    posts: () => all.filter((effect) => effect.type === "post").map(({ pending }) => pending.body),
  };
}

const welcome = (epoch = "e1"): LiveEvent => ({
  type: "frame",
  frame: { type: "welcome", me: { id: "me", name: "Dana" }, epoch },
});
const frame = (one: Message): LiveEvent => ({
  type: "frame",
  frame: { type: "message", conversation_id: ID, message: one },
});
const loaded = (afterSeq: number, ...messages: Message[]): LiveEvent => ({
  type: "loaded",
  conversationId: ID,
  afterSeq,
  messages,
  hasMore: false,
});
const written = (clientId: string): LiveEvent => ({
  type: "written",
  clientId,
  conversationId: ID,
  body: clientId,
});

function live(...messages: Message[]) {
  const it = panel();
  it.do({ type: "started", outbox: [] }, { type: "socket_opened" }, welcome());
  it.do({ type: "opened", conversation: conversation(messages.length) }, loaded(0, ...messages));
  return it;
}

describe("connection", () => {
  test("reconnects with backoff, or immediately when back online", () => {
    const it = live();
    const waits = [1, 2, 3, 12].map((failures) => {
      const away = panel({ ...it.state, failures: failures - 1 });
      return away.do({ type: "socket_closed", code: 1006 }).find((one) => one.type === "timer");
    });
    expect(waits.map((one) => one?.ms)).toEqual([500, 750, 1_500, 22_500]);
    it.do({ type: "socket_closed", code: 1006 });
    expect(it.do({ type: "woke" })).toContainEqual({ type: "connect" });
  });

  test("stops reconnecting when the session expires", () => {
    const it = live();
    expect(it.do({ type: "socket_closed", code: 4401 })).toContainEqual({ type: "expired" });
    expect(it.do({ type: "woke" })).toEqual([]);
  });

  test("resumes after the last message and refetches lists", () => {
    const it = live(message(1), message(2));
    it.do(
      { type: "socket_closed", code: 1012 },
      { type: "timer", name: "reconnect" },
      { type: "socket_opened" },
    );
    const effects = it.do(welcome());
    expect(effects).toContainEqual({ type: "reread" });
    expect(effects).toContainEqual({
      type: "send",
      frame: { type: "follow", conversation_id: ID, after_seq: 2 },
    });
  });
});

describe("messages", () => {
  test("display in order without gaps, despite reordering and duplicates", () => {
    const seqs = fc.array(fc.integer({ min: 1, max: 12 }), { maxLength: 40 });
    fc.assert(
      fc.property(seqs, (order) => {
        const it = live();
        for (const seq of order) it.do(frame(message(seq)));
        let upTo = 0;
        while (order.includes(upTo + 1)) upTo += 1;
        expect(it.bodies).toEqual(Array.from({ length: upTo }, (_, index) => String(index + 1)));
      }),
    );
  });

  test("are fetched over HTTP to fill a gap", () => {
    const it = live(message(1));
    expect(it.do(frame(message(3)))).toContainEqual({ type: "timer", name: `gap:${ID}`, ms: 1_500 });
    const effects = it.do({ type: "timer", name: `gap:${ID}` });
    expect(effects).toContainEqual({ type: "load", conversationId: ID, afterSeq: 1, limit: 100 });
    it.do(loaded(1, message(2), message(3)));
    expect(it.bodies).toEqual(["1", "2", "3"]);
  });

  test("are replaced when the epoch changes", () => {
    const it = live(message(1), message(2));
    it.do({ type: "socket_closed", code: 1012 }, { type: "timer", name: "reconnect" });
    const effects = it.do(welcome("e2"));
    expect(effects).toContainEqual({ type: "load", conversationId: ID, afterSeq: 0, limit: 100 });
    it.do(loaded(0, message(1, { id: "other", body: "other" })));
    expect(it.bodies).toEqual(["other"]);
  });

  test("are followed in a bounded number of chats", () => {
    const it = live();
    for (let i = 0; i < 30; i += 1)
      it.do({ type: "opened", conversation: { ...conversation(0), id: `chat${i}` } });
    expect(Object.keys(it.state.threads)).toHaveLength(12);
  });
});

describe("replies", () => {
  test("are sent one at a time per chat, in order", () => {
    const it = live();
    it.do(written("a"), written("b"));
    expect(it.posts()).toEqual(["a"]);
    it.do({
      type: "stored",
      clientId: "a",
      message: message(1, { author: "agent", client_message_id: "a" }),
    });
    expect(it.posts()).toEqual(["a", "b"]);
    expect(it.state.outbox.map(({ clientId }) => clientId)).toEqual(["b"]);
  });

  test("are confirmed by the socket or HTTP, whichever is first", () => {
    const it = live();
    it.do(written("a"), frame(message(1, { author: "agent", client_message_id: "a" })));
    expect(it.state.outbox).toEqual([]);
    it.do({ type: "not_stored", clientId: "a", refusal: { kind: "passing", retryAfterMs: 0 } });
    expect(it.bodies).toEqual(["1"]);
  });

  test("are retried, marked unsent, then retried again", () => {
    const it = live();
    it.do(written("a"));
    const fail: LiveEvent = {
      type: "not_stored",
      clientId: "a",
      refusal: { kind: "passing", retryAfterMs: 0 },
    };
    for (let i = 0; i < 4; i += 1)
      it.do(fail, ...(i < 3 ? [{ type: "timer", name: "resend" } as const] : []));
    expect(it.state.outbox[0]?.phase).toBe("unsent");
    it.do({ type: "timer", name: "resend" });
    expect(it.posts()).toHaveLength(5);
  });

  test("stay in the outbox when rejected, without blocking others", () => {
    const it = live();
    it.do(written("a"), written("b"));
    it.do({ type: "not_stored", clientId: "a", refusal: { kind: "refused", reason: "too long" } });
    expect(it.posts()).toEqual(["a", "b"]);
    expect(it.state.outbox[0]).toMatchObject({ phase: "refused", reason: "too long" });
  });

  test("are adopted from another tab only if it doesn't send them", () => {
    const it = live();
    const answer = (clientId: string): LiveEvent => ({
      type: "written_elsewhere",
      answer: { clientId, conversationId: ID, body: clientId, writtenAt: 0 },
    });
    it.do(answer("a"), answer("b"), written("c"));
    expect(it.posts()).toEqual([]);
    it.do({ type: "settled_elsewhere", clientId: "a" });
    expect(it.posts()).toEqual([]);
    it.do({ type: "timer", name: "adopt" });
    expect(it.posts()).toEqual(["b"]);
    it.do({ type: "settled_elsewhere", clientId: "b" });
    expect(it.posts()).toEqual(["b", "c"]);
  });

  test("are never lost or reordered by failures", () => {
    const ends = fc.array(fc.constantFrom("stored", "passing", "stored_unheard"), { maxLength: 30 });
    fc.assert(
      fc.property(ends, (how) => {
        const it = live();
        const stored: string[] = [];
        const texts = ["a", "b", "c"];
        it.do(...texts.map(written));
        const answer = (end: string) => {
          const pending = it.state.outbox.find(({ phase }) => phase === "sending");
          if (!pending) return it.do({ type: "timer", name: "resend" });
          const { clientId } = pending;
          if (end !== "passing" && !stored.includes(clientId)) stored.push(clientId);
          if (end !== "stored")
            return it.do({ type: "not_stored", clientId, refusal: { kind: "passing", retryAfterMs: 0 } });
          const seq = stored.indexOf(clientId) + 1;
          return it.do({ type: "stored", clientId, message: message(seq, { client_message_id: clientId }) });
        };
        for (const end of how) answer(end);
        for (let i = 0; i < 20; i += 1) answer("stored");
        expect(stored).toEqual(texts);
        expect(it.state.outbox).toEqual([]);
      }),
    );
  });
});

test("ignores the user's own typing events", () => {
  const it = live(message(1));
  const typing = (agent: string): LiveEvent => ({
    type: "frame",
    frame: { type: "typing", conversation_id: ID, author: "agent", agent: { id: agent, name: agent } },
  });
  it.do(typing("me"));
  expect(it.state.threads[ID]?.agentTypes).toBeNull();
  it.do(typing("luis"));
  expect(it.state.threads[ID]?.agentTypes?.name).toBe("luis");
});

describe("files", () => {
  const photo = (seq: number, state: "coming" | "here" | "removed", at = 1_000_000) =>
    message(seq, {
      files: [{ id: `f${seq}`, kind: "photo", state }],
      created_at: new Date(at).toISOString(),
    });
  const reads = (effects: Effect[]) =>
    effects.flatMap((effect) => (effect.type === "load" ? [[effect.afterSeq, effect.limit]] : []));

  test("are polled for up to an hour while pending", () => {
    const it = live(photo(1, "coming", -3_000_000), photo(2, "here"), photo(3, "coming"), message(4));
    expect(reads(it.do({ type: "timer", name: "reread" }))).toEqual([[2, 1]]);
  });

  test("are refetched after a reconnect", () => {
    const it = live(message(1), photo(2, "here"), photo(3, "coming"), message(4));
    expect(reads(it.do(welcome()))).toContainEqual([1, 2]);
  });

  test("stay removed when a stale response arrives", () => {
    const it = live(photo(1, "coming"));
    it.do(loaded(0, photo(1, "removed")), loaded(0, photo(1, "here")));
    expect(it.state.threads[ID]?.messages).toEqual([photo(1, "removed")]);
  });
});
