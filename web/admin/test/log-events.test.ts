import { describe, expect, it } from "vitest";
import { instantsOf } from "../src/features/notifications/log/days.ts";
import {
  eventsOf,
  type LogEvent,
  missedOf,
  outcomeOf,
  titleOf,
} from "../src/features/notifications/log/events.ts";
import type { Delivery } from "../src/features/notifications/types.ts";

const AT = "2026-11-23T14:02:00Z";

const to = (name: string, rest: Partial<Delivery> = {}): Delivery => ({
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
  ...rest,
});

it("groups interleaved deliveries by event", () => {
  const events = eventsOf([to("Lena"), to("Sam", { event_id: "two" }), to("Ben")]);
  expect(events.map((event) => event.map(({ id }) => id))).toEqual([["Lena", "Ben"], ["Sam"]]);
});

describe("outcome", () => {
  const failed = { step: "failed" } as const;
  const call = (rest: Partial<Delivery>) => to("Sam", { provider: "call", ...rest });
  const stopped = to("Ben", { step: "not_sent", reason: "recipient_disabled" });
  const cases: [string, LogEvent, number][] = [
    [
      "delivered to Lena and Sam, first in 3 sec",
      [to("Sam", { updated_at: "2026-11-23T14:02:09Z" }), to("Lena"), stopped],
      0,
    ],
    [
      "delivered to Sam and Lena, first in 1 sec",
      [
        to("Lena"),
        to("Sam", { provider: "push", shown_at: "2026-11-23T14:02:01Z", updated_at: "2026-11-23T14:02:30Z" }),
      ],
      0,
    ],
    [
      "delivered to Sam in 63 sec",
      [
        to("Sam", { provider: "push", step: "sent" }),
        to("Sam", { due_at: "2026-11-23T14:03:00Z", updated_at: "2026-11-23T14:03:03Z" }),
      ],
      0,
    ],
    ["delivered to Lena and 2 more, first in 3 sec", [to("Lena"), to("Sam"), to("Ben")], 0],
    ["delivered to Lena in 3 sec", [to("Lena"), to("Lena", { provider: "mail", step: "sent" })], 0],
    ["delivered to Lena in 3 sec · sent to Sam", [to("Sam", { step: "sent" }), to("Lena")], 0],
    ["delivered to Lena in 3 sec · pending for Sam", [to("Sam", { step: "queued" }), to("Lena")], 0],
    ["sent to Lena and Sam", [to("Lena", { step: "sent" }), to("Sam", { step: "sent" })], 0],
    ["logged only", [to("Lena", { step: "simulated" })], 0],
    ["didn't reach Night service", [to("Night service", failed)], 1],
    ["didn't reach Ben", [stopped], 1],
    ["didn't reach Sam · sent to Lena", [to("Lena"), to("Sam", failed)], 1],
    ["didn't reach 2 people", [to("Lena", failed), to("Sam", failed)], 2],
    ["the text didn't reach Sam", [to("Sam", failed), to("Sam", { provider: "mail", step: "sent" })], 1],
    ["may not have reached Sam", [to("Sam", { step: "unknown" })], 1],
    ["status unknown", [to("Sam", { step: "unknown", acknowledged_at: AT })], 0],
    ["included in another text", [to("Sam", { step: "not_sent", reason: "overtaken" })], 0],
    ["not sent", [to("Sam", { step: "not_sent", reason: "answered" })], 0],
    ["sent to Sam", [to("Sam", { step: "sent" }), to("Ben", { step: "not_sent", reason: "away" })], 0],
    ["didn't reach Sam", [to("Sam", failed), to("Ben", { step: "not_sent", reason: "not_in_turn" })], 1],
    ["didn't reach Sam", [to("Sam", failed), call({ ...failed, reason: "no_key" })], 1],
    ["delivered to Sam in 3 sec · called Sam", [to("Sam"), call({ ...failed, reason: "not_picked_up" })], 0],
    ["delivered to Sam in 3 sec · Sam pressed 1", [to("Sam"), call({})], 0],
    ["the call didn't reach Sam", [to("Sam"), call({ ...failed, reason: "call_refused" })], 1],
    ["call to Sam: no one pressed 1", [call({ ...failed, reason: "no_key" })], 0],
  ];
  it.each(cases)("is “%s”", (words, event, missed) => {
    expect(outcomeOf(event, Date.parse(AT))).toBe(`New chat · ${words}`);
    expect(missedOf(event)).toHaveLength(missed);
  });
});

it("falls back to Customer for unnamed chats", () => {
  const event: LogEvent = [to("Lena", { customer: "" })];
  expect([titleOf(event), outcomeOf(event, Date.parse(AT))]).toEqual([
    "Customer",
    "New chat · delivered to Lena in 3 sec",
  ]);
});

it("date ranges run from midnight to midnight", () => {
  const now = new Date(2026, 10, 1, 15).getTime();
  const midnight = (month: number, day: number) => new Date(2026, month, day).toISOString();
  expect(instantsOf(undefined, now)).toEqual({});
  expect(instantsOf("today", now)).toEqual({ from: midnight(10, 1) });
  expect(instantsOf("yesterday", now)).toEqual({ from: midnight(9, 31), until: midnight(10, 1) });
  expect(instantsOf("week", now)).toEqual({ from: midnight(9, 26) });
  expect(instantsOf("2026-03-31", now)).toEqual({ from: midnight(2, 31), until: midnight(3, 1) });
});

it("delivered text offsets a failed push, but an unshown push doesn't offset a missed text", () => {
  const alert = (step: Delivery["step"]) => to("Sam", { provider: "push", step });
  const capped = to("Sam", { step: "not_sent", reason: "daily_cap" });
  expect(missedOf([alert("failed"), to("Sam")])).toEqual([]);
  expect(missedOf([alert("sent"), capped])).toEqual([capped]);
  expect(missedOf([alert("delivered"), capped])).toEqual([]);
  expect(missedOf([alert("failed")])).toHaveLength(1);
});
