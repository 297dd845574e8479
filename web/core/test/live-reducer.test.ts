import * as fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { Conversation, Message } from "../src/api/types.ts";
import { reduce } from "../src/live/reducer.ts";
import { type Effect, INITIAL_STATE, type LiveEvent } from "../src/live/state.ts";
import { visibleMessages } from "../src/live/thread.ts";

const ID = "c1";

function message(seq: number, overrides: Partial<Message> = {}): Message {
  return {
    id: `m${seq}`,
    seq,
    author: "visitor",
    channel: "widget",
    client_message_id: `k${seq}`,
    body: `${seq}`,
    created_at: "2026-03-01T10:00:00Z",
    ...overrides,
  };
}

function conversation(last_seq: number): Conversation {
  return { id: ID, status: "waiting", last_seq, created_at: "", last_message_at: "" } as Conversation;
}

/** Drives the reducer with a frozen clock. */
function createHarness(state = INITIAL_STATE) {
  const all: Effect[] = [];
  return {
    get state() {
      return state;
    },
    get bodies() {
      const thread = state.threads[ID];
      return thread ? visibleMessages(thread).map(({ body }) => body) : [];
    },
    dispatch(...events: LiveEvent[]): Effect[] {
      const effects = events.flatMap((event) => {
        const next = reduce(state, event, { now: 1_000_000, random: () => 0.5 });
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
const frame = (incoming: Message): LiveEvent => ({
  type: "frame",
  frame: { type: "message", conversation_id: ID, message: incoming },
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

function connectedHarness(...messages: Message[]) {
  const harness = createHarness();
  harness.dispatch({ type: "started", outbox: [] }, { type: "socket_opened" }, welcome());
  harness.dispatch({ type: "opened", conversation: conversation(messages.length) }, loaded(0, ...messages));
  return harness;
}

describe("connection", () => {
  test("reconnects with backoff, or immediately when back online", () => {
    const harness = connectedHarness();
    const waits = [1, 2, 3, 12].map((failures) => {
      const disconnected = createHarness({ ...harness.state, failures: failures - 1 });
      return disconnected
        .dispatch({ type: "socket_closed", code: 1006 })
        .find((effect) => effect.type === "timer");
    });
    expect(waits.map((timer) => timer?.ms)).toEqual([500, 750, 1_500, 22_500]);
    harness.dispatch({ type: "socket_closed", code: 1006 });
    expect(harness.dispatch({ type: "woke" })).toContainEqual({ type: "connect" });
  });

  test("stops reconnecting when the session expires", () => {
    const harness = connectedHarness();
    expect(harness.dispatch({ type: "socket_closed", code: 4401 })).toContainEqual({ type: "expired" });
    expect(harness.dispatch({ type: "woke" })).toEqual([]);
  });

  test("resumes after the last message and refetches lists", () => {
    const harness = connectedHarness(message(1), message(2));
    harness.dispatch(
      { type: "socket_closed", code: 1012 },
      { type: "timer", name: "reconnect" },
      { type: "socket_opened" },
    );
    const effects = harness.dispatch(welcome());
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
        const harness = connectedHarness();
        for (const seq of order) {
          harness.dispatch(frame(message(seq)));
        }
        let upTo = 0;
        while (order.includes(upTo + 1)) {
          upTo += 1;
        }
        expect(harness.bodies).toEqual(Array.from({ length: upTo }, (_, index) => String(index + 1)));
      }),
    );
  });

  test("are fetched over HTTP to fill a gap", () => {
    const harness = connectedHarness(message(1));
    expect(harness.dispatch(frame(message(3)))).toContainEqual({
      type: "timer",
      name: `gap:${ID}`,
      ms: 1_500,
    });
    const effects = harness.dispatch({ type: "timer", name: `gap:${ID}` });
    expect(effects).toContainEqual({ type: "load", conversationId: ID, afterSeq: 1, limit: 100 });
    harness.dispatch(loaded(1, message(2), message(3)));
    expect(harness.bodies).toEqual(["1", "2", "3"]);
  });

  test("are replaced when the epoch changes", () => {
    const harness = connectedHarness(message(1), message(2));
    harness.dispatch({ type: "socket_closed", code: 1012 }, { type: "timer", name: "reconnect" });
    const effects = harness.dispatch(welcome("e2"));
    expect(effects).toContainEqual({ type: "load", conversationId: ID, afterSeq: 0, limit: 100 });
    harness.dispatch(loaded(0, message(1, { id: "other", body: "other" })));
    expect(harness.bodies).toEqual(["other"]);
  });

  test("are followed in a bounded number of chats", () => {
    const harness = connectedHarness();
    for (let i = 0; i < 30; i += 1) {
      harness.dispatch({ type: "opened", conversation: { ...conversation(0), id: `chat${i}` } });
    }
    expect(Object.keys(harness.state.threads)).toHaveLength(12);
  });
});

describe("replies", () => {
  test("are sent one at a time per chat, in order", () => {
    const harness = connectedHarness();
    harness.dispatch(written("a"), written("b"));
    expect(harness.posts()).toEqual(["a"]);
    harness.dispatch({
      type: "stored",
      clientId: "a",
      message: message(1, { author: "agent", client_message_id: "a" }),
    });
    expect(harness.posts()).toEqual(["a", "b"]);
    expect(harness.state.outbox.map(({ clientId }) => clientId)).toEqual(["b"]);
  });

  test("are confirmed by the socket or HTTP, whichever is first", () => {
    const harness = connectedHarness();
    harness.dispatch(written("a"), frame(message(1, { author: "agent", client_message_id: "a" })));
    expect(harness.state.outbox).toEqual([]);
    harness.dispatch({ type: "not_stored", clientId: "a", failure: { kind: "passing", retryAfterMs: 0 } });
    expect(harness.bodies).toEqual(["1"]);
  });

  test("are retried, marked unsent, then retried again", () => {
    const harness = connectedHarness();
    harness.dispatch(written("a"));
    const fail: LiveEvent = {
      type: "not_stored",
      clientId: "a",
      failure: { kind: "passing", retryAfterMs: 0 },
    };
    for (let i = 0; i < 4; i += 1) {
      harness.dispatch(fail, ...(i < 3 ? [{ type: "timer", name: "resend" } as const] : []));
    }
    expect(harness.state.outbox[0]?.phase).toBe("unsent");
    harness.dispatch({ type: "timer", name: "resend" });
    expect(harness.posts()).toHaveLength(5);
  });

  test("stay in the outbox when rejected, without blocking others", () => {
    const harness = connectedHarness();
    harness.dispatch(written("a"), written("b"));
    harness.dispatch({ type: "not_stored", clientId: "a", failure: { kind: "refused", reason: "too long" } });
    expect(harness.posts()).toEqual(["a", "b"]);
    expect(harness.state.outbox[0]).toMatchObject({ phase: "refused", reason: "too long" });
  });

  test("are adopted from another tab only if it doesn't send them", () => {
    const harness = connectedHarness();
    const fromOtherTab = (clientId: string): LiveEvent => ({
      type: "written_elsewhere",
      reply: { clientId, conversationId: ID, body: clientId, writtenAt: 0 },
    });
    harness.dispatch(fromOtherTab("a"), fromOtherTab("b"), written("c"));
    expect(harness.posts()).toEqual([]);
    harness.dispatch({ type: "settled_elsewhere", clientId: "a" });
    expect(harness.posts()).toEqual([]);
    harness.dispatch({ type: "timer", name: "adopt" });
    expect(harness.posts()).toEqual(["b"]);
    harness.dispatch({ type: "settled_elsewhere", clientId: "b" });
    expect(harness.posts()).toEqual(["b", "c"]);
  });

  test("are never lost or reordered by failures", () => {
    const outcomes = fc.array(fc.constantFrom("stored", "passing", "stored_unheard"), { maxLength: 30 });
    fc.assert(
      fc.property(outcomes, (sequence) => {
        const harness = connectedHarness();
        const stored: string[] = [];
        const texts = ["a", "b", "c"];
        harness.dispatch(...texts.map(written));
        const respond = (outcome: string) => {
          const pending = harness.state.outbox.find(({ phase }) => phase === "sending");
          if (!pending) {
            return harness.dispatch({ type: "timer", name: "resend" });
          }
          const { clientId } = pending;
          if (outcome !== "passing" && !stored.includes(clientId)) {
            stored.push(clientId);
          }
          if (outcome !== "stored") {
            return harness.dispatch({
              type: "not_stored",
              clientId,
              failure: { kind: "passing", retryAfterMs: 0 },
            });
          }
          const seq = stored.indexOf(clientId) + 1;
          return harness.dispatch({
            type: "stored",
            clientId,
            message: message(seq, { client_message_id: clientId }),
          });
        };
        for (const outcome of sequence) {
          respond(outcome);
        }
        for (let i = 0; i < 20; i += 1) {
          respond("stored");
        }
        expect(stored).toEqual(texts);
        expect(harness.state.outbox).toEqual([]);
      }),
    );
  });
});

test("ignores the user's own typing events", () => {
  const harness = connectedHarness(message(1));
  const typing = (agent: string): LiveEvent => ({
    type: "frame",
    frame: { type: "typing", conversation_id: ID, author: "agent", agent: { id: agent, name: agent } },
  });
  harness.dispatch(typing("me"));
  expect(harness.state.threads[ID]?.typingAgent).toBeNull();
  harness.dispatch(typing("luis"));
  expect(harness.state.threads[ID]?.typingAgent?.name).toBe("luis");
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
    const harness = connectedHarness(
      photo(1, "coming", -3_000_000),
      photo(2, "here"),
      photo(3, "coming"),
      message(4),
    );
    expect(reads(harness.dispatch({ type: "timer", name: "reread" }))).toEqual([[2, 1]]);
  });

  test("are refetched after a reconnect", () => {
    const harness = connectedHarness(message(1), photo(2, "here"), photo(3, "coming"), message(4));
    expect(reads(harness.dispatch(welcome()))).toContainEqual([0, 3]);
  });

  test("stay removed when a stale response arrives", () => {
    const harness = connectedHarness(photo(1, "coming"));
    harness.dispatch(loaded(0, photo(1, "removed")), loaded(0, photo(1, "here")));
    expect(harness.state.threads[ID]?.messages).toEqual([photo(1, "removed")]);
  });
});

describe("stopping and resuming", () => {
  test("stopping clears the typing indicator, whose timer is canceled", () => {
    const harness = connectedHarness(message(1));
    harness.dispatch({ type: "frame", frame: { type: "typing", conversation_id: ID, author: "visitor" } });
    harness.dispatch({ type: "stopped" });
    expect(harness.state.threads[ID]?.isVisitorTyping).toBe(false);
  });

  test("a chat shown from the cache is followed and caught up once it loads", () => {
    const harness = createHarness();
    harness.dispatch({ type: "started", outbox: [] }, welcome());
    harness.dispatch({ type: "opened", conversation: conversation(3) });
    harness.dispatch({ type: "recalled", conversationId: ID, messages: [message(1)] });
    expect(harness.dispatch(loaded(2, message(3)))).toMatchObject([
      { type: "load", afterSeq: 1 },
      { type: "send", frame: { type: "follow", after_seq: 1 } },
    ]);
  });
});
