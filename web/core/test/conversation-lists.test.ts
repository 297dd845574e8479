import { expect, test } from "vitest";
import type { Conversation } from "../src/api/types.ts";
import {
  type Filter,
  flattenPages,
  getSections,
  needsAttention,
  upsertConversation,
} from "../src/conversations/filter-and-sort.ts";

const at = (minute: number) => `2026-03-01T10:${String(minute).padStart(2, "0")}:00Z`;

function chat(id: string, minute: number, overrides: Partial<Conversation> = {}): Conversation {
  return {
    id,
    status: "waiting",
    last_seq: 1,
    reach: { can_text: false },
    created_at: at(0),
    last_message_at: at(minute),
    waiting_since: at(minute),
    ...overrides,
  } as Conversation;
}

const pages = (conversations: Conversation[], next_cursor: string | null = null) => ({
  pages: [{ conversations, next_cursor }],
  pageParams: [""],
});
const ids = (list: Parameters<typeof flattenPages>[0]) => flattenPages(list).map(({ id }) => id);
const WAITING: Filter = { needs_answer: true, order: "waiting" };
const REPLIED: Filter = { needs_answer: false };

test("flags a waiting chat once until a teammate views it or replies", () => {
  const first = chat("a", 1);
  expect(needsAttention(first, undefined)).toBe(true);
  const second = chat("a", 1, { last_seq: 2 });
  expect(needsAttention(second, first)).toBe(false);
  const seen = chat("a", 1, { last_seq: 2, seen_by_agent: 2 });
  expect(needsAttention(seen, second)).toBe(false);
  const third = chat("a", 1, { last_seq: 3, seen_by_agent: 2 });
  expect(needsAttention(third, seen)).toBe(true);
  // The read receipt may only arrive with the next message.
  expect(needsAttention(third, second)).toBe(true);
  expect(needsAttention(chat("a", 1, { last_seq: 3, waiting_since: null }), undefined)).toBe(false);
});

test("sorts waiting chats by longest wait", () => {
  const list = pages([chat("a", 1), chat("c", 3)]);
  expect(ids(upsertConversation(list, WAITING, chat("b", 2), "me"))).toEqual(["a", "b", "c"]);
  expect(ids(upsertConversation(list, WAITING, chat("d", 9), "me"))).toEqual(["a", "c", "d"]);
});

test("moves a replied chat from the waiting list to the top of the replied list", () => {
  const replied = chat("a", 9, { status: "open", waiting_since: null });
  expect(ids(upsertConversation(pages([chat("a", 1), chat("b", 2)]), WAITING, replied, "me"))).toEqual(["b"]);
  const others = pages([chat("x", 5, { status: "open", waiting_since: null })]);
  expect(ids(upsertConversation(others, REPLIED, replied, "me"))).toEqual(["a", "x"]);
});

test("new customer message makes an assigned chat wait again", () => {
  const asksAgain = chat("a", 9, { status: "open", assignee: { id: "luis", name: "Luis" } });
  expect(ids(upsertConversation(pages([chat("b", 2)]), WAITING, asksAgain, "me"))).toEqual(["b", "a"]);
  expect(ids(upsertConversation(pages([asksAgain]), REPLIED, asksAgain, "me"))).toEqual([]);
});

test("omits chats that sort after the loaded pages", () => {
  const list = pages([chat("a", 1)], "more");
  expect(ids(upsertConversation(list, WAITING, chat("z", 50), "me"))).toEqual(["a"]);
});

test("filters by assignee", () => {
  const mine: Filter = { ...WAITING, assignee: "me" };
  const claimed = chat("a", 1, { assignee: { id: "luis", name: "Luis" } });
  expect(ids(upsertConversation(pages([chat("a", 1)]), mine, claimed, "me"))).toEqual([]);
  const own = chat("a", 1, { assignee: { id: "me", name: "Dana" } });
  expect(ids(upsertConversation(pages([]), mine, own, "me"))).toEqual(["a"]);
});

test("updates search results in place", () => {
  const found = pages([chat("a", 1), chat("b", 2)]);
  const updated = upsertConversation(found, { q: "leak" }, chat("b", 9, { name: "Bea" }), "me");
  expect(flattenPages(updated)[1]?.name).toBe("Bea");
  expect(ids(upsertConversation(found, { q: "leak" }, chat("c", 9), "me"))).toEqual(["a", "b"]);
});

test("deduplicates chats across pages", () => {
  const twice = {
    pages: [...pages([chat("a", 1)]).pages, ...pages([chat("a", 1), chat("b", 2)]).pages],
    pageParams: [],
  };
  expect(ids(twice)).toEqual(["a", "b"]);
});

test("orders sections as urgent, waiting, then replied", () => {
  const [urgent, waiting, replied] = getSections("mine", "");
  expect(urgent?.filter).toMatchObject({ assignee: "me", needs_answer: true, urgent: true });
  expect(waiting).toMatchObject({ title: urgent?.title, withoutUrgent: true });
  expect(replied).toEqual({ title: "Replied", filter: { assignee: "me", needs_answer: false } });
  expect(getSections("closed", "tap")).toEqual([
    { title: "Results", filter: { status: "closed", q: "tap" } },
  ]);
});
