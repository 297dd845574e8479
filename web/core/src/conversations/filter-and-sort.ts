/** Pure functions for filtering and ordering the inbox lists. */
import type { InfiniteData } from "@tanstack/react-query";
import type { Conversation, ConversationPage, ConversationStatus } from "../api/types.ts";
import { DAY_MS } from "../time/calendar.ts";

export interface Filter {
  status?: ConversationStatus;
  /** `true`: chats that need a reply, regardless of assignee. `false`: all other chats that aren't closed. */
  needs_answer?: boolean;
  /** `me`, `none` or a user's or recipient's ID. */
  assignee?: string;
  urgent?: true;
  gone_quiet?: true;
  q?: string;
  /** `waiting` sorts by longest wait. The default is most recent message first. */
  order?: "waiting";
}

/** `all`, `mine`, `nobodys` (unassigned), `closed`, `urgent`, `quiet`, or a teammate's ID. */
export type View = string;

const VIEWS = new Map<View, Filter>([
  ["all", {}],
  ["mine", { assignee: "me" }],
  ["nobodys", { assignee: "none" }],
  ["closed", { status: "closed" }],
  ["urgent", { urgent: true }],
  ["quiet", { gone_quiet: true }],
]);

export const isView = (text: string) =>
  VIEWS.has(text) || /^[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}$/.test(text);

export interface Section {
  title: string;
  filter: Filter;
  /** Excludes urgent chats, which the previous section lists. */
  withoutUrgent?: true;
}

export const PAGE_SIZE = 50;

export const NEEDS_REPLY = "Needs reply";
export const REPLIED = "Replied";

/** Returns a view's sections, with urgent chats first, then waiting chats. */
export function getSections(view: View, q: string): readonly Section[] {
  const base = VIEWS.get(view) ?? { assignee: view };
  if (q) {
    return [{ title: "Results", filter: { ...base, q } }];
  }
  if (view === "closed") {
    return [{ title: "Closed", filter: base }];
  }
  if (view === "quiet") {
    return [{ title: "No answer for 2 to 30 days", filter: base }];
  }

  const waiting = { ...base, needs_answer: true, order: "waiting" } as const;
  if (view === "urgent") {
    return [{ title: NEEDS_REPLY, filter: waiting }];
  }
  return [
    { title: NEEDS_REPLY, filter: { ...waiting, urgent: true } },
    { title: NEEDS_REPLY, filter: waiting, withoutUrgent: true },
    { title: REPLIED, filter: { ...base, needs_answer: false } },
  ];
}

/** Whether the customer is waiting for a reply, regardless of assignee. */
export function needsReply({ status, waiting_since }: Conversation): boolean {
  return status !== "closed" && waiting_since !== null;
}

/** A reply ends the wait, but not the emergency. */
export function hasUrgentBadge({ urgent_since, still_urgent }: Conversation): boolean {
  return Boolean(urgent_since || still_urgent);
}

/** Whether the chat newly needs attention. More messages in a chat that was already unread don't count. */
export function needsAttention(current: Conversation, before: Conversation | undefined): boolean {
  if (current.reach.state === "not_reached" && before?.reach.state !== "not_reached") {
    return needsReply(current);
  }
  const { last_seq, seen_by_agent = 0 } = current;
  return needsReply(current) && last_seq > seen_by_agent && !(before && before.last_seq > seen_by_agent);
}

/** The server has the same rule, in `conversations/job.rs`. */
function hasGoneQuiet({ status, outcome, preview, last_message_at }: Conversation, now: number): boolean {
  const days = (now - Date.parse(last_message_at)) / DAY_MS;
  return status !== "closed" && !outcome && preview?.author === "agent" && days >= 2 && days <= 30;
}

export function matchesFilter(filter: Filter, conversation: Conversation, userId: string): boolean {
  const { status, assignee, assigned_recipient_id, urgent_since } = conversation;
  if (filter.status && filter.status !== status) {
    return false;
  }
  if (
    filter.needs_answer !== undefined &&
    (status === "closed" || filter.needs_answer !== needsReply(conversation))
  ) {
    return false;
  }
  if (filter.gone_quiet && !hasGoneQuiet(conversation, Date.now())) {
    return false;
  }
  const owner = assignee?.id ?? assigned_recipient_id ?? "none";
  if (filter.assignee && owner !== (filter.assignee === "me" ? userId : filter.assignee)) {
    return false;
  }
  return !filter.urgent || Boolean(urgent_since);
}

export type ConversationPages = InfiniteData<ConversationPage>;

/** Inserts, moves, or removes a conversation to reflect its current state. */
export function upsertConversation(
  pages: ConversationPages,
  filter: Filter,
  conversation: Conversation,
  userId: string,
): ConversationPages {
  const { id } = conversation;
  const isListed = pages.pages.some((page) => page.conversations.some((chat) => chat.id === id));
  const isMatch = matchesFilter(filter, conversation, userId);

  // Only the server can evaluate a text search, so update search results in place.
  if (filter.q !== undefined || (!isListed && !isMatch)) {
    return isListed ? replaceConversation(pages, conversation) : pages;
  }

  const without = pages.pages.map((page) => ({
    ...page,
    conversations: page.conversations.filter((chat) => chat.id !== id),
  }));
  if (isMatch) {
    insert(without, filter, conversation);
  }
  return { ...pages, pages: without };
}

function insert(pages: ConversationPage[], filter: Filter, conversation: Conversation): void {
  for (const [index, page] of pages.entries()) {
    const position = page.conversations.findIndex((other) => precedes(filter, conversation, other));
    const isLast = index === pages.length - 1;
    if (position < 0 && !isLast) {
      continue;
    }
    // The conversation sorts after the loaded pages, so a later page will include it.
    if (position < 0 && page.next_cursor) {
      return;
    }
    const conversations = [...page.conversations];
    conversations.splice(position < 0 ? conversations.length : position, 0, conversation);
    pages[index] = { ...page, conversations };
    return;
  }
}

function replaceConversation(pages: ConversationPages, conversation: Conversation): ConversationPages {
  const replace = (chat: Conversation) =>
    chat.id === conversation.id ? { ...conversation, ...(chat.hit && { hit: chat.hit }) } : chat;
  return {
    ...pages,
    pages: pages.pages.map((page) => ({ ...page, conversations: page.conversations.map(replace) })),
  };
}

function precedes(filter: Filter, chat: Conversation, other: Conversation): boolean {
  if (filter.order === "waiting") {
    return queuedAt(chat) < queuedAt(other);
  }
  const a = Date.parse(chat.last_message_at);
  const b = Date.parse(other.last_message_at);
  return a > b || (a === b && chat.id > other.id);
}

function queuedAt({ waiting_since, last_message_at }: Conversation): number {
  return Date.parse(waiting_since ?? last_message_at);
}

/** Caps refetching, because each page costs a request. */
const REFETCH_PAGES = 2;

/** Merges the trailing pages so that at most `REFETCH_PAGES` remain. */
export function collapsePages(list: ConversationPages): ConversationPages {
  const rest = list.pages.slice(REFETCH_PAGES - 1);
  const end = rest.at(-1);
  if (!end || rest.length === 1) {
    return list;
  }
  const last = { ...end, conversations: rest.flatMap((page) => page.conversations) };
  return {
    pages: [...list.pages.slice(0, REFETCH_PAGES - 1), last],
    pageParams: list.pageParams.slice(0, REFETCH_PAGES),
  };
}

/** Appends the conversations from `before` that sort after the end of a refetched list. */
export function restoreTail(
  list: ConversationPages,
  before: ConversationPages,
  filter: Filter,
): ConversationPages {
  const end = list.pages.at(-1);
  const last = end?.conversations.at(-1);
  if (!last || !end?.next_cursor) {
    return list;
  }

  const fetchedIds = new Set(flattenPages(list).map(({ id }) => id));
  const rest = flattenPages(before).filter(
    (chat) => !fetchedIds.has(chat.id) && !precedes(filter, chat, last),
  );
  if (rest.length === 0) {
    return list;
  }

  const next_cursor = before.pages.at(-1)?.next_cursor ?? null;
  const merged = { conversations: [...end.conversations, ...rest], next_cursor };
  return { ...list, pages: [...list.pages.slice(0, -1), merged] };
}

/** Picks the next chat to reply to from the loaded lists: urgent first, then longest wait. */
export function findNextWaiting(
  lists: readonly (ConversationPages | undefined)[],
  exceptId: string,
): Conversation | undefined {
  const waiting = lists
    .flatMap((list) => flattenPages(list))
    .filter((chat) => chat.id !== exceptId && needsReply(chat));
  const rank = (chat: Conversation) => (chat.urgent_since ? 0 : 1);
  return waiting.sort((a, b) => rank(a) - rank(b) || queuedAt(a) - queuedAt(b))[0];
}

/** Skips duplicates caused by shifting pages, and conversations already `seen` in an earlier list. */
export function flattenPages(
  pages: ConversationPages | undefined,
  seen = new Set<string>(),
): readonly Conversation[] {
  const all = pages?.pages.flatMap((page) => page.conversations) ?? [];
  return all.filter(({ id }) => !seen.has(id) && seen.add(id));
}
