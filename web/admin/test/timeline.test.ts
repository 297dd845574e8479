import type { Delivery, Message, TimelineEntry } from "@deskbell/core/api/types.ts";
import { toPending } from "@deskbell/core/live/outbox.ts";
import { expect, test } from "vitest";
import { foldUpdates } from "../src/features/inbox/chat/timeline/fold-updates.ts";
import { buildTimelineItems } from "../src/features/inbox/chat/timeline/timeline-items.ts";

const at = (hour: number, day = 2) => new Date(2026, 2, day, hour).toISOString();

function makeMessage(seq: number, created_at: string, author: "visitor" | "agent" = "visitor"): Message {
  return {
    id: `m${seq}`,
    seq,
    author,
    channel: "widget",
    client_message_id: `k${seq}`,
    body: "",
    created_at,
  };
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

const kinds = (parts: Partial<Parameters<typeof buildTimelineItems>[0]>) =>
  buildTimelineItems({ messages: [], hasOlder: false, entries: [], pending: [], ...parts }).map(
    ({ kind }) => kind,
  );

test("items are chronological, with day separators", () => {
  const messages = [makeMessage(1, at(9, 1)), makeMessage(2, at(9)), makeMessage(3, at(12))];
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
  const items = buildTimelineItems({
    messages: [makeMessage(1, at(9))],
    hasOlder: false,
    pending: [],
    entries: [notice("d1", "e1", 10), claim(11), notice("d2", "e1", 12)],
  });
  expect(items.map(({ kind }) => kind)).toEqual(["day", "message", "notices", "change"]);
  expect(items.find((item) => item.kind === "notices")?.deliveries).toHaveLength(2);
});

test("events older than the first loaded message are hidden", () => {
  const messages = [makeMessage(101, at(10)), makeMessage(102, at(10))];
  expect(kinds({ messages, hasOlder: true, entries: [claim(9), claim(11)] })).toEqual([
    "message",
    "message",
    "change",
  ]);
});

test("consecutive messages from one author are grouped", () => {
  const messages = [
    makeMessage(1, at(9)),
    makeMessage(2, at(9)),
    makeMessage(3, at(9), "agent"),
    makeMessage(4, at(10), "agent"),
  ];
  const items = buildTimelineItems({ messages, hasOlder: false, entries: [], pending: [] });
  expect(items.flatMap((item) => (item.kind === "message" ? [item.follows] : []))).toEqual([
    false,
    true,
    false,
    false,
  ]);
});

test("emailed transcript appears once, even after its job is purged", () => {
  const entries = [{ ...claim(10), action: "conversation.mail" } as TimelineEntry];
  const email = { id: "t", event: "transcript.agent", state: "done", attempts: 1 } as const;
  expect(kinds({ entries, transcripts: [{ ...email, created_at: at(10) }] })).toEqual(["day", "transcript"]);
  expect(kinds({ entries })).toEqual(["day", "change"]);
});

test("reply that is both saved and queued appears once", () => {
  const message = makeMessage(1, at(9), "agent");
  const pending = [
    toPending({ conversationId: "c", clientId: message.client_message_id, body: "", writtenAt: 0 }),
  ];
  expect(kinds({ messages: [message], pending })).toEqual(["day", "message"]);
});

test("consecutive system lines fold into one, except for a failed delivery", () => {
  const rows = (step: Delivery["step"]) => {
    const delivery = {
      id: "d",
      event_id: "e",
      step,
      recipient: { id: "r", name: "Sam" },
    } as Delivery;
    const entries: TimelineEntry[] = [
      claim(10),
      claim(11),
      { type: "notice", at: at(12), delivery },
      claim(14),
    ];
    const messages = [makeMessage(1, at(9)), makeMessage(2, at(13))];
    return foldUpdates(buildTimelineItems({ messages, entries, hasOlder: false, pending: [] })).map(
      ({ kind }) => kind,
    );
  };
  expect(rows("sent")).toEqual(["day", "message", "updates", "message", "change"]);
  expect(rows("failed")).toEqual(["day", "message", "updates", "notices", "message", "change"]);
});
