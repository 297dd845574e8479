import { describe, expect, it } from "vitest";
import { resolveDateRange } from "../src/features/notifications/log/date-ranges.ts";
import {
  eventTitle,
  groupByEvent,
  type LogEvent,
  missedDeliveries,
  summarizeEvent,
} from "../src/features/notifications/log/event-summary.ts";
import type { Delivery } from "../src/features/notifications/types.ts";

const AT = "2026-11-23T14:02:00Z";
const NOW = Date.parse(AT);

const deliveryTo = (name: string, overrides: Partial<Delivery> = {}): Delivery => ({
  id: name,
  event_id: "one",
  customer: "Ada",
  recipient: { id: name, name, phone: "+14155552671", role: "manager" },
  provider: "twilio",
  kind: "new_chat",
  state: "delivered",
  step: "delivered",
  due_at: AT,
  created_at: AT,
  updated_at: "2026-11-23T14:02:03Z",
  attempts: [],
  text_after_s: 0,
  waits_for_return: false,
  ...overrides,
});

it("groups interleaved deliveries by event", () => {
  const events = groupByEvent([
    deliveryTo("Lena"),
    deliveryTo("Sam", { event_id: "two" }),
    deliveryTo("Ben"),
  ]);
  expect(events.map((event) => event.map(({ id }) => id))).toEqual([["Lena", "Ben"], ["Sam"]]);
});

describe("outcome", () => {
  const failed = { step: "failed" } as const;
  const call = (overrides: Partial<Delivery>) => deliveryTo("Sam", { provider: "call", ...overrides });
  const stopped = deliveryTo("Ben", { step: "not_sent", reason: "recipient_disabled" });
  const cases: [string, LogEvent, number][] = [
    [
      "delivered to Lena and Sam, first in 3 sec",
      [deliveryTo("Sam", { updated_at: "2026-11-23T14:02:09Z" }), deliveryTo("Lena"), stopped],
      0,
    ],
    [
      "delivered to Sam and Lena, first in 1 sec",
      [
        deliveryTo("Lena"),
        deliveryTo("Sam", {
          provider: "push",
          shown_at: "2026-11-23T14:02:01Z",
          updated_at: "2026-11-23T14:02:30Z",
        }),
      ],
      0,
    ],
    [
      "delivered to Sam in 63 sec",
      [
        deliveryTo("Sam", { provider: "push", step: "sent" }),
        deliveryTo("Sam", { due_at: "2026-11-23T14:03:00Z", updated_at: "2026-11-23T14:03:03Z" }),
      ],
      0,
    ],
    [
      "delivered to Lena and 2 more, first in 3 sec",
      [deliveryTo("Lena"), deliveryTo("Sam"), deliveryTo("Ben")],
      0,
    ],
    [
      "delivered to Lena in 3 sec",
      [deliveryTo("Lena"), deliveryTo("Lena", { provider: "mail", step: "sent" })],
      0,
    ],
    [
      "delivered to Lena in 3 sec · sent to Sam",
      [deliveryTo("Sam", { step: "sent" }), deliveryTo("Lena")],
      0,
    ],
    [
      "delivered to Lena in 3 sec · pending for Sam",
      [deliveryTo("Sam", { step: "queued" }), deliveryTo("Lena")],
      0,
    ],
    ["sent to Lena and Sam", [deliveryTo("Lena", { step: "sent" }), deliveryTo("Sam", { step: "sent" })], 0],
    ["logged only", [deliveryTo("Lena", { step: "simulated" })], 0],
    ["didn't reach Night service", [deliveryTo("Night service", failed)], 1],
    ["didn't reach Ben", [stopped], 1],
    ["didn't reach Sam · sent to Lena", [deliveryTo("Lena"), deliveryTo("Sam", failed)], 1],
    ["didn't reach 2 people", [deliveryTo("Lena", failed), deliveryTo("Sam", failed)], 2],
    [
      "the text didn't reach Sam",
      [deliveryTo("Sam", failed), deliveryTo("Sam", { provider: "mail", step: "sent" })],
      1,
    ],
    ["may not have reached Sam", [deliveryTo("Sam", { step: "unknown" })], 1],
    ["status unknown", [deliveryTo("Sam", { step: "unknown", acknowledged_at: AT })], 0],
    ["included in another text", [deliveryTo("Sam", { step: "not_sent", reason: "overtaken" })], 0],
    ["not sent", [deliveryTo("Sam", { step: "not_sent", reason: "answered" })], 0],
    [
      "sent to Sam",
      [deliveryTo("Sam", { step: "sent" }), deliveryTo("Ben", { step: "not_sent", reason: "away" })],
      0,
    ],
    [
      "didn't reach Sam",
      [deliveryTo("Sam", failed), deliveryTo("Ben", { step: "not_sent", reason: "not_in_turn" })],
      1,
    ],
    ["didn't reach Sam", [deliveryTo("Sam", failed), call({ ...failed, reason: "no_key" })], 1],
    [
      "delivered to Sam in 3 sec · called Sam",
      [deliveryTo("Sam"), call({ ...failed, reason: "not_picked_up" })],
      0,
    ],
    ["delivered to Sam in 3 sec · Sam pressed 1", [deliveryTo("Sam"), call({})], 0],
    ["the call didn't reach Sam", [deliveryTo("Sam"), call({ ...failed, reason: "call_refused" })], 1],
    ["call to Sam: no one pressed 1", [call({ ...failed, reason: "no_key" })], 0],
  ];
  it.each(cases)("is “%s”", (expected, event, missed) => {
    expect(summarizeEvent(event, NOW)).toBe(`New chat · ${expected}`);
    expect(missedDeliveries(event, NOW)).toHaveLength(missed);
  });
});

it("counts a skipped text as undelivered if the chat flags it, even if someone else was notified", () => {
  const explanation = { title: "Ben opted out.", remedy: "Ask Ben to text START.", is_routine: false };
  const optedOut = deliveryTo("Ben", { step: "not_sent", reason: "opted_out", explanation });

  expect(missedDeliveries([deliveryTo("Sam"), optedOut], NOW)).toEqual([optedOut]);
});

it("counts a text as undelivered once it's stuck in the queue, but not while it's scheduled", () => {
  const later = NOW + 120_000;
  const queued = deliveryTo("Sam", { kind: "urgent_chat", state: "ready", step: "queued" });
  const scheduled = { ...queued, due_at: "2026-11-24T08:00:00Z" };
  const explanation = { title: "You reached your daily limit.", remedy: "Raise it." };
  const overLimit: Delivery = { ...scheduled, reason: "daily_cap", explanation };

  expect(missedDeliveries([queued], NOW)).toEqual([]);
  expect(summarizeEvent([queued], later)).toBe("Urgent chat · still waiting to reach Sam");
  expect(missedDeliveries([scheduled], later)).toEqual([]);
  expect(missedDeliveries([overLimit], later)).toEqual([overLimit]);
});

it("counts a chat that arrived while notifications were off as undelivered", () => {
  const skipped = deliveryTo("Sam", { kind: "urgent_chat", step: "not_sent", reason: "switched_off" });

  expect(missedDeliveries([skipped], NOW)).toEqual([skipped]);
});

it("a customer with no name has the same one as in texts", () => {
  const event: LogEvent = [
    deliveryTo("Lena", { customer: "", conversation_id: "019b0000-0000-7000-8000-abcd00000eed" }),
  ];
  expect([eventTitle(event), summarizeEvent(event, NOW)]).toEqual([
    "Visitor 4821",
    "New chat · delivered to Lena in 3 sec",
  ]);
});

it("date ranges run from midnight to midnight", () => {
  const now = new Date(2026, 10, 1, 15).getTime();
  const midnight = (month: number, day: number) => new Date(2026, month, day).toISOString();
  expect(resolveDateRange(undefined, now)).toEqual({});
  expect(resolveDateRange("today", now)).toEqual({ from: midnight(10, 1) });
  expect(resolveDateRange("yesterday", now)).toEqual({ from: midnight(9, 31), until: midnight(10, 1) });
  expect(resolveDateRange("week", now)).toEqual({ from: midnight(9, 26) });
  expect(resolveDateRange("2026-03-31", now)).toEqual({ from: midnight(2, 31), until: midnight(3, 1) });
});

it("delivered text offsets a failed push, but an unshown push doesn't offset a missed text", () => {
  const push = (step: Delivery["step"]) => deliveryTo("Sam", { provider: "push", step });
  const capped = deliveryTo("Sam", { step: "not_sent", reason: "daily_cap" });
  expect(missedDeliveries([push("failed"), deliveryTo("Sam")], NOW)).toEqual([]);
  expect(missedDeliveries([push("sent"), capped], NOW)).toEqual([capped]);
  expect(missedDeliveries([push("delivered"), capped], NOW)).toEqual([]);
  expect(missedDeliveries([push("failed")], NOW)).toHaveLength(1);
});
