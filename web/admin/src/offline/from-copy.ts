/** Pure functions that turn the offline cache into display data. */
import type { Conversation } from "../api/types.ts";
import { type Filter, type Pages, placed } from "../conversations/lists.ts";
import { day, time } from "../features/inbox/time.ts";

const EMPTY: Pages = { pages: [{ conversations: [], next_cursor: null }], pageParams: [""] };

/** Returns undefined for searches and closed chats, which need the server. */
export function listOf(chats: readonly Conversation[], filter: Filter, userId: string): Pages | undefined {
  if (filter.q !== undefined || filter.status === "closed") return undefined;
  return chats.reduce((pages, chat) => placed(pages, filter, chat, userId), EMPTY);
}

/** "at 14:05", "yesterday at 14:05", "on Monday at 14:05". */
export function asOf(keptAt: number, now: number): string {
  const at = new Date(keptAt).toISOString();
  const named = day(at, now);
  const before = { Today: "", Yesterday: "yesterday " }[named] ?? `on ${named} `;
  return `${before}at ${time(at)}`;
}
