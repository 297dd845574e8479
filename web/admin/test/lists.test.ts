import { expect, test } from "vitest";
import type { Conversation } from "../src/api/types.ts";
import { type Filter, flat, needsLook, placed, sectionsOf } from "../src/conversations/lists.ts";

const at = (minute: number) => `2026-03-01T10:${String(minute).padStart(2, "0")}:00Z`;

function chat(id: string, minute: number, parts: Partial<Conversation> = {}): Conversation {
  return {
    id,
    status: "waiting",
    last_seq: 1,
    reach: { can_text: false },
    created_at: at(0),
    last_message_at: at(minute),
    waiting_since: at(minute),
    ...parts,
  } as Conversation;
}

const pages = (conversations: Conversation[], next_cursor: string | null = null) => ({
  pages: [{ conversations, next_cursor }],
  pageParams: [""],
});
const ids = (list: Parameters<typeof flat>[0]) => flat(list).map(({ id }) => id);
const WAITING: Filter = { needs_answer: true, order: "waiting" };
const ANSWERED: Filter = { needs_answer: false };

test("flags a waiting chat once until a teammate views it or replies", () => {
  const first = chat("a", 1);
  expect(needsLook(first, undefined)).toBe(true);
  const second = chat("a", 1, { last_seq: 2 });
  expect(needsLook(second, first)).toBe(false);
  const seen = chat("a", 1, { last_seq: 2, seen_by_agent: 2 });
  expect(needsLook(seen, second)).toBe(false);
  const third = chat("a", 1, { last_seq: 3, seen_by_agent: 2 });
  expect(needsLook(third, seen)).toBe(true);
  // The read receipt may only arrive with the next message.
  expect(needsLook(third, second)).toBe(true);
  expect(needsLook(chat("a", 1, { last_seq: 3, waiting_since: null }), undefined)).toBe(false);
});

test("sorts waiting chats by longest wait", () => {
  const list = pages([chat("a", 1), chat("c", 3)]);
  expect(ids(placed(list, WAITING, chat("b", 2), "me"))).toEqual(["a", "b", "c"]);
  expect(ids(placed(list, WAITING, chat("d", 9), "me"))).toEqual(["a", "c", "d"]);
});

test("moves a replied chat from the waiting list to the top of the replied list", () => {
  const answered = chat("a", 9, { status: "open", waiting_since: null });
  expect(ids(placed(pages([chat("a", 1), chat("b", 2)]), WAITING, answered, "me"))).toEqual(["b"]);
  const others = pages([chat("x", 5, { status: "open", waiting_since: null })]);
  expect(ids(placed(others, ANSWERED, answered, "me"))).toEqual(["a", "x"]);
});

test("new customer message makes an assigned chat wait again", () => {
  const asksAgain = chat("a", 9, { status: "open", assignee: { id: "luis", name: "Luis" } });
  expect(ids(placed(pages([chat("b", 2)]), WAITING, asksAgain, "me"))).toEqual(["b", "a"]);
  expect(ids(placed(pages([asksAgain]), ANSWERED, asksAgain, "me"))).toEqual([]);
});

test("omits chats that sort after the loaded pages", () => {
  const list = pages([chat("a", 1)], "more");
  expect(ids(placed(list, WAITING, chat("z", 50), "me"))).toEqual(["a"]);
});

test("filters by assignee", () => {
  const mine: Filter = { ...WAITING, assignee: "me" };
  const taken = chat("a", 1, { assignee: { id: "luis", name: "Luis" } });
  expect(ids(placed(pages([chat("a", 1)]), mine, taken, "me"))).toEqual([]);
  const own = chat("a", 1, { assignee: { id: "me", name: "Dana" } });
  expect(ids(placed(pages([]), mine, own, "me"))).toEqual(["a"]);
});

test("updates search results in place", () => {
  const found = pages([chat("a", 1), chat("b", 2)]);
  const renewed = placed(found, { q: "leak" }, chat("b", 9, { name: "Bea" }), "me");
  expect(flat(renewed)[1]?.name).toBe("Bea");
  expect(ids(placed(found, { q: "leak" }, chat("c", 9), "me"))).toEqual(["a", "b"]);
});

test("deduplicates chats across pages", () => {
  const twice = {
    pages: [...pages([chat("a", 1)]).pages, ...pages([chat("a", 1), chat("b", 2)]).pages],
    pageParams: [],
  };
  expect(ids(twice)).toEqual(["a", "b"]);
});

test("orders sections as urgent, waiting, then replied", () => {
  const [urgent, waiting, answered] = sectionsOf("mine", "");
  expect(urgent?.filter).toMatchObject({ assignee: "me", needs_answer: true, urgent: true });
  expect(waiting).toMatchObject({ title: urgent?.title, withoutUrgent: true });
  expect(answered).toEqual({ title: "Replied", filter: { assignee: "me", needs_answer: false } });
  expect(sectionsOf("closed", "tap")).toEqual([{ title: "Results", filter: { status: "closed", q: "tap" } }]);
});
