import { expect, test } from "vitest";
import type { Delivery, Message, TimelineEntry } from "../src/api/types.ts";
import { streamOf } from "../src/features/inbox/chat/stream.ts";
import { pendingFrom } from "../src/live/outbox.ts";

const at = (hour: number, day = 2) => new Date(2026, 2, day, hour).toISOString();

function said(seq: number, created_at: string, author: "visitor" | "agent" = "visitor"): Message {
  return { id: `m${seq}`, seq, author, client_message_id: `k${seq}`, body: "", created_at };
}

const notice = (id: string, event_id: string, hour: number): TimelineEntry => ({
  type: "notice",
  at: at(hour),
  delivery: { id, event_id } as Delivery,
});
const claim = (hour: number): TimelineEntry =>
  ({
    type: "change",
    at: at(hour),
    actor: "dana",
    action: "conversation.claim",
    detail: {},
  }) as TimelineEntry;

const kinds = (parts: Partial<Parameters<typeof streamOf>[0]>) =>
  streamOf({ messages: [], hasOlder: false, entries: [], pending: [], ...parts }).map(({ kind }) => kind);

test("items are chronological, with day separators", () => {
  const messages = [said(1, at(9, 1)), said(2, at(9)), said(3, at(12))];
  expect(kinds({ messages, entries: [claim(10), notice("d", "e", 13)] })).toEqual([
    "day",
    "message",
    "day",
    "message",
    "change",
    "message",
    "notices",
  ]);
});

test("notifications for one event are grouped", () => {
  const items = streamOf({
    messages: [said(1, at(9))],
    hasOlder: false,
    pending: [],
    entries: [notice("d1", "e1", 10), claim(11), notice("d2", "e1", 12)],
  });
  expect(items.map(({ kind }) => kind)).toEqual(["day", "message", "notices", "change"]);
  expect(items.find((item) => item.kind === "notices")?.deliveries).toHaveLength(2);
});

test("events older than the first loaded message are hidden", () => {
  const messages = [said(101, at(10)), said(102, at(10))];
  expect(kinds({ messages, hasOlder: true, entries: [claim(9), claim(11)] })).toEqual([
    "message",
    "message",
    "change",
  ]);
});

test("consecutive messages from one author are grouped", () => {
  const messages = [said(1, at(9)), said(2, at(9)), said(3, at(9), "agent"), said(4, at(10), "agent")];
  const items = streamOf({ messages, hasOlder: false, entries: [], pending: [] });
  expect(items.flatMap((item) => (item.kind === "message" ? [item.follows] : []))).toEqual([
    false,
    true,
    false,
    false,
  ]);
});

test("emailed transcript appears once, even after its job is purged", () => {
  const entries = [{ ...claim(10), action: "conversation.mail" } as TimelineEntry];
  const mail = { id: "t", event: "transcript.agent", state: "done", attempts: 1 } as const;
  expect(kinds({ entries, transcripts: [{ ...mail, created_at: at(10) }] })).toEqual(["day", "transcript"]);
  expect(kinds({ entries })).toEqual(["day", "change"]);
});

test("reply that is both saved and queued appears once", () => {
  const message = said(1, at(9), "agent");
  const pending = [
    pendingFrom({ conversationId: "c", clientId: message.client_message_id, body: "", writtenAt: 0 }),
  ];
  expect(kinds({ messages: [message], pending })).toEqual(["day", "message"]);
});
