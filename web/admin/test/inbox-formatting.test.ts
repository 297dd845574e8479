import type { Delivery } from "@deskbell/core/api/types.ts";
import { describeChange } from "@deskbell/core/conversations/describe-change.ts";
import { safeHttpUrl } from "@deskbell/core/conversations/strings.ts";
import { parseFrame } from "@deskbell/core/live/frames.ts";
import {
  formatRelativeTime,
  formatTime,
  formatUpcoming,
  formatWaitTime,
} from "@deskbell/core/time/format.ts";
import * as fc from "fast-check";
import { expect, test } from "vitest";
import { describeDeliveryOutcome } from "../src/features/inbox/chat/timeline/delivery-outcome.ts";

test("only HTTP and HTTPS URLs become links", () => {
  expect(safeHttpUrl("https://a.example/x?y=1")).toBe("https://a.example/x?y=1");
  for (const bad of [
    "javascript:alert(1)",
    " javascript:alert(1)",
    "data:text/html,x",
    "/relative",
    "",
    null,
  ]) {
    expect(safeHttpUrl(bad)).toBeNull();
  }
  fc.assert(
    fc.property(fc.string(), (text) => {
      const href = safeHttpUrl(text);
      expect(href === null || /^https?:\/\//.test(href)).toBe(true);
    }),
  );
});

test("delivery outcome includes the recipient and the result", () => {
  const delivery = {
    recipient: { name: "Luis", role: "manager", phone: "" },
    step: "failed",
    code: 30034,
    updated_at: "2026-03-01T14:02:07Z",
    due_at: "2026-03-01T14:02:00Z",
    explanation: { title: "The number is not registered", remedy: "Register it." },
  } as Delivery;
  expect(describeDeliveryOutcome(delivery)).toEqual({
    who: "Luis",
    text: "failed. The number is not registered (30034)",
    remedy: "Register it.",
    tone: "bad",
  });
});

test("change description names the actor and the action", () => {
  const names = new Map([
    ["dana@x.example", "Dana"],
    ["luis@x.example", "Luis"],
  ]);
  const describeAction = (action: string, detail = {}) =>
    describeChange(action, "dana@x.example", detail, names);
  expect(describeAction("conversation.claim")).toBe("Dana claimed the chat");
  expect(describeAction("conversation.assign", { to: "luis@x.example" })).toBe(
    "Dana assigned the chat to Luis",
  );
  expect(describeAction("conversation.assign", { to: null })).toBe("Dana unassigned the chat");
  expect(describeAction("conversation.something_new")).toBe("Dana: something new");
});

test("wait times use minutes, then hours, then days", () => {
  const now = Date.parse("2026-03-05T12:00:00Z");
  const since = (seconds: number) => formatWaitTime(new Date(now - seconds * 1000).toISOString(), now);
  expect([since(-5), since(42), since(725), since(7_500), since(90_000), since(300_000)]).toEqual([
    "1 min",
    "1 min",
    "12 min",
    "2 hr 5 min",
    "1 day",
    "3 days",
  ]);
});

test("timestamps show the time for today and the day otherwise", () => {
  const noon = new Date(2026, 2, 5, 12).getTime();
  expect(formatRelativeTime(new Date(2026, 2, 5, 0, 1).toISOString(), noon)).toMatch(/12:01|00:01|0:01/);
  expect(formatRelativeTime(new Date(2026, 2, 4, 23, 59).toISOString(), noon)).toBe("Yesterday");
  expect(formatRelativeTime(new Date(2026, 2, 2, 9).toISOString(), noon)).toBe("Mon");
  expect(formatRelativeTime(new Date(2026, 0, 2, 9).toISOString(), noon)).toMatch(/2 Jan|Jan 2/);
});

test("malformed frames are dropped", () => {
  for (const bad of [
    "",
    "null",
    "[]",
    "{}",
    '{"type":"toString"}',
    '{"type":"message","conversation_id":"c"}',
    5,
  ]) {
    expect(parseFrame(bad)).toBeNull();
  }
  fc.assert(fc.property(fc.json(), (text) => void parseFrame(text)));
  expect(parseFrame('{"type":"note","conversation_id":"c"}')).toEqual({ type: "note", conversation_id: "c" });
});

test("away end time is described by calendar day, not hours remaining", () => {
  const at = (day: number, hour: number) => new Date(2026, 2, day, hour);
  const ends = (end: Date, now: Date) => formatUpcoming(end.toISOString(), now.getTime());
  expect(ends(at(5, 8), at(5, 7))).toBe(`at ${formatTime(at(5, 8).toISOString())}`);
  for (const hour of [0, 7, 23]) {
    expect(ends(at(5, 8), at(4, hour))).toBe("tomorrow");
  }
  expect(ends(at(6, 8), at(4, 23))).toBe("on Friday");
});
