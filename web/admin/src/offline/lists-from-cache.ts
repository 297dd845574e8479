/** Pure functions that turn the offline cache into display data. */
import type { Conversation } from "@deskbell/core/api/types.ts";
import {
  type ConversationPages,
  type Filter,
  upsertConversation,
} from "@deskbell/core/conversations/filter-and-sort.ts";
import { formatDayHeading, formatTime } from "@deskbell/core/time/format.ts";

const EMPTY: ConversationPages = { pages: [{ conversations: [], next_cursor: null }], pageParams: [""] };

/** Returns undefined for searches and closed chats, which need the server. */
export function cachedList(
  chats: readonly Conversation[],
  filter: Filter,
  userId: string,
): ConversationPages | undefined {
  if (filter.q !== undefined || filter.status === "closed") {
    return undefined;
  }
  return chats.reduce((pages, chat) => upsertConversation(pages, filter, chat, userId), EMPTY);
}

/** "at 14:05", "yesterday at 14:05", "on Monday at 14:05". */
export function formatCacheTime(cachedAt: number, now: number): string {
  const at = new Date(cachedAt).toISOString();
  const dayLabel = formatDayHeading(at, now);
  const prefix = { Today: "", Yesterday: "yesterday " }[dayLabel] ?? `on ${dayLabel} `;
  return `${prefix}at ${formatTime(at)}`;
}
