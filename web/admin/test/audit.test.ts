import { beforeEach, expect, test, vi } from "vitest";
import { buildRows, matchesFilter } from "../src/features/audit/build-rows.ts";
import { type AuditEntry, buildNameIndex } from "../src/features/audit/resolve-names.ts";
import { toPlainText } from "../src/features/audit/sentence.ts";

beforeEach(() => void vi.stubGlobal("navigator", { language: "en-GB" }));

const USERS = [
  { id: "1", name: "Dana", email: "dana@harbor.example" },
  { id: "2", name: "Luis", email: "luis@harbor.example" },
];

const entry = (action: string, detail: object = {}, rest: Partial<AuditEntry> = {}): AuditEntry => ({
  id: "1",
  at: "2026-11-23T12:00:00Z",
  actor: "old@harbor.example",
  actor_id: "1",
  action,
  target: "settings:notifications",
  detail: detail as AuditEntry["detail"],
  ...rest,
});

function rows(...entries: AuditEntry[]) {
  const names = buildNameIndex(entries, USERS, [{ id: "7", name: "Lena" }]);
  return buildRows(entries, names, { en: ["flooding"] });
}
const summaries = (...entries: AuditEntry[]) =>
  rows(...entries).map(({ actor: who, description: did }) => `${who} ${toPlainText(did)}`);
const setting = (name: string, from: unknown, to: unknown) =>
  summaries(entry("settings.update", { [name]: { from, to } }));

test("describes a removed file by its kind, if recorded", () => {
  const removed = (detail: object) =>
    summaries(entry("conversation.remove_file", detail, { customer: "Maria" }));
  expect(removed({ kind: "document" })).toEqual(["Dana removed a file from the chat with Maria"]);
  expect(removed({})).toEqual(["Dana removed a file from the chat with Maria"]);
});

test("resolves every actor format to a display name", () => {
  const actors = ["luis@harbor.example", "Lena (by SMS link)", "first start", "command line", "x@y.example"];
  const result = rows(...actors.map((actor) => entry("user.log_out", {}, { actor, actor_id: null })));
  expect(result.map(({ actor: who }) => who)).toEqual([
    "Luis",
    "Lena",
    "Deskbell",
    "Server administrator",
    "x@y.example",
  ]);
  expect(result[1]?.source).toBe("Via text link");
});

test("names a chat's customer and links to the chat while it exists", () => {
  const existing = entry("conversation.close", {}, { target: "conversation:9", customer: "Ada" });
  const deleted = entry("conversation.assign", { to: "Luis" }, { target: "conversation:8" });
  expect(summaries(existing, deleted)).toEqual([
    "Dana closed the chat with Ada",
    "Dana assigned a chat to Luis",
  ]);
  expect(rows(existing, deleted).map(({ chat }) => chat)).toEqual(["9", undefined]);
});

test("a customer with no name has the same one as in texts", () => {
  expect(
    summaries(
      entry(
        "conversation.close",
        {},
        { customer: "", target: "conversation:019b0000-0000-7000-8000-abcd00000eed" },
      ),
    ),
  ).toEqual(["Dana closed the chat with Visitor 4821"]);
});

test("diffs quick replies against the previous entry", () => {
  const saves = ["Hello Prices", "Hello", "Hello Bye", "Bye Hello", "Bye Hi", "Bye Hi", ""];
  const entries = saves.map((titles) =>
    entry("quick_replies.update", { titles: titles.match(/\w+/g) ?? [] }),
  );
  expect(summaries(...entries.toReversed()).toReversed()).toEqual([
    "Dana saved the quick replies: “Hello” and “Prices”",
    "Dana removed the quick reply “Prices”",
    "Dana added the quick reply “Bye”",
    "Dana reordered quick replies: “Bye” and “Hello”",
    "Dana renamed the quick reply “Hello” to “Hi”",
    "Dana edited a quick reply",
    "Dana removed the quick replies “Bye” and “Hi”",
  ]);
});

test("lists only the changed fields of a nested setting", () => {
  const from = { colour: "#2f6b2a", position: "end", greeting: "Hello" };
  const to = {
    colour: "#0b5a8a",
    position: "end",
    contact_first: false,
    label: "Ask us",
    hidden_on: ["/pay"],
  };
  expect(summaries(entry("site.update", { widget: { from, to } }))).toEqual([
    "Dana changed “Color” from Green to #0b5a8a",
    "Dana cleared “Greeting” (was “Hello”)",
    "Dana set “Button label” to “Ask us”",
    "Dana added /pay to “Hidden pages”",
  ]);
});

test("formats types, delays, countries, and keywords as the settings pages do", () => {
  expect(setting("types", ["new_chat", "urgent_chat"], ["urgent_chat"])).toEqual([
    "Dana turned off texts for “New chat”",
  ]);
  expect(setting("unassigned_after_s", 300, 5_400)[0]).toMatch(/from 5 minutes to 1 hour 30 minutes$/);
  expect(
    setting("customer_texts", { enabled: true, countries: [] }, { enabled: true, countries: ["IE"] }),
  ).toEqual(["Dana added Ireland to “Other countries”"]);
  expect(setting("urgent_words", null, { en: ["flooding", "no heat"] })).toEqual([
    "Dana added “no heat” to “Urgent keywords in English”",
  ]);
});

test("groups days with the same business hours change", () => {
  const long = [{ from: "08:00", to: "18:00" }];
  const short = [{ from: "08:00", to: "16:00" }];
  const from = { time_zone: "UTC", weekly: { monday: long, tuesday: long, wednesday: long, friday: long } };
  const to = { ...from, weekly: { monday: long, tuesday: short, friday: short }, holidays: ["2026-12-25"] };
  expect(setting("opening_hours", from, to)).toEqual([
    "Dana changed “Business hours” on Tuesday and Friday from 08:00–18:00 to 08:00–16:00",
    "Dana changed “Business hours” on Wednesday from 08:00–18:00 to closed",
    "Dana added 25 December 2026 to “Holidays”",
  ]);
  const days = { weekly: { monday: long, tuesday: long, wednesday: long } };
  expect(setting("opening_hours", null, days)[0]).toMatch(
    /from always open to Monday to Wednesday 08:00–18:00$/,
  );
});

test("reports a time zone change once, though it's stored twice", () => {
  const from = "Europe/London";
  const to = "America/New_York";
  const both = entry("settings.update", {
    time_zone: { from, to },
    opening_hours: { from: { time_zone: from }, to: { time_zone: to } },
  });
  expect(summaries(both)).toEqual(["Dana changed “Time zone” from London to New York"]);
  expect(rows(both)[0]?.category).toBe("/business");
});

test("names the affected person, even after deletion", () => {
  expect(
    summaries(
      entry("user.update", { role: { from: "agent", to: "admin" } }, { target: "user:2" }),
      entry("recipient.update", { user_id: { from: null, to: "2" } }, { target: "recipient:7" }),
      entry("recipient.update", { text_after_s: { from: 0, to: 60 } }, { target: "recipient:7" }),
      entry("recipient.delete", { name: "Ben", phone: "+44…90" }, { target: "recipient:8" }),
      entry("notifications.test", { recipient_id: "8" }),
    ),
  ).toEqual([
    "Dana changed “Role” for Luis from Agent to Administrator",
    "Dana changed “Linked account” for Lena from none to Luis",
    "Dana changed “Backup text” for Lena from no delay to 1 minute",
    "Dana removed Ben (+44…90) as a recipient",
    "Dana sent a test to Ben",
  ]);
});

test("falls back to generic text for unknown actions and settings", () => {
  expect(summaries(entry("webhook.turn_on", { retry_count: 3 }))).toEqual([
    "Dana performed “webhook turn on”: retry count 3",
  ]);
  expect(setting("call_back", { max_tries: 1, on: true }, { max_tries: 2, on: true })).toEqual([
    "Dana changed “max tries” from 1 to 2",
  ]);
});

test("filters by text and page", () => {
  const all = rows(entry("settings.update", { business_name: { from: "A", to: "Harbor Plumbing" } }));
  const found = (text: string, category: "/business" | "/team" | null = null) =>
    all.some((row) => matchesFilter(row, { category, text }));
  expect([found(" PLUMBING dana"), found("dana", "/business")]).toEqual([true, true]);
  expect([found("dana", "/team"), found("luis")]).toEqual([false, false]);
});

test("describes routing changes, including to and from the defaults", () => {
  const turns = { every: "week", since: "2026-12-21", at: "08:00" };
  const routing = {
    groups: [{ id: "g", name: "General", members: ["7"], turns, pages: [], words: [] }],
    urgent: { owner_after_min: 3, everybody_after_min: 10, call_after_min: 3 },
    share: { on: false, most: 4, back_after_min: 2 },
  };
  const changed = (from: unknown, to: unknown) =>
    summaries(entry("routing.update", { routing: { from, to } }));
  expect(changed(null, routing)).toEqual([
    expect.stringMatching(/^Dana created a rotation for Lena, changing shifts every Monday at 0?8:00$/),
    "Dana changed “Call” from never to after 3 minutes",
  ]);
  expect(changed(routing, null)[0]).toBe("Dana reset routing to notify everyone");
  const timeOff = {
    name: "Lena",
    instead: "Ben",
    from: "2026-12-21T12:00:00Z",
    until: "2026-12-28T12:00:00Z",
  };
  expect(summaries(entry("absence.add", timeOff))[0]).toMatch(
    /^Dana added time off for Lena from .* until .*, covered by Ben$/,
  );
});

test("describes each auto-reply change", () => {
  const standard = { on: true, texts: {} };
  const saved = (change: object) =>
    entry("auto_answers.update", {
      closed: standard,
      urgent: standard,
      late: standard,
      late_after_min: 10,
      ...change,
    });
  const first = saved({ urgent: { on: true, texts: { de: "Wir kommen." } } });
  expect(summaries(saved({ late: { on: false, texts: {} }, late_after_min: 20 }), first)).toEqual([
    "Dana set the auto-reply “Urgent chat” in German to the default message",
    "Dana turned off the auto-reply “No reply yet”",
    "Dana set the auto-reply “No reply yet” to send after 20 minutes",
    "Dana set the auto-reply “Urgent chat” in German to “Wir kommen.”",
  ]);
});

test("describes safety advice edits when the previous entry predates that auto-reply", () => {
  const standard = { on: true, texts: {} };
  const others = { closed: standard, urgent: standard, late: standard, late_after_min: 10 };
  const saved = (change: object) => entry("auto_answers.update", { ...others, ...change });
  const edited = saved({ safety: { on: true, texts: { en: "Leave the building." } } });
  expect(summaries(saved({ safety: { on: false, texts: {} } }), edited, saved({}))).toEqual([
    "Dana turned off the auto-reply “Safety advice”",
    "Dana set the auto-reply “Safety advice” in English to the default message",
    "Dana set the auto-reply “Safety advice” in English to “Leave the building.”",
    "Dana saved auto-replies",
  ]);
  expect(rows(edited)).toMatchObject([{ category: "/replies", path: "/replies/auto" }]);
});

test("attributes keypress claims to the phone call", () => {
  const pressed = entry("conversation.claim", {}, { actor: "Sam (by call)", actor_id: null });
  expect(rows(pressed)).toMatchObject([{ actor: "Sam", source: "Via phone call" }]);
});

test("links a change to incoming calls to their tab", () => {
  const change = { incoming_calls: { from: "ring_first", to: "take_message" } };
  expect(rows(entry("routing.update", change))).toMatchObject([{ path: "/notifications/calls" }]);
});
