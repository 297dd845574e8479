/** URL search parameters for the inbox. */
import { isView, type View } from "@deskbell/core/conversations/filter-and-sort.ts";

export interface InboxSearch {
  view?: View;
  q?: string;
}

export function parseInboxSearch(search: Record<string, unknown>): InboxSearch {
  const view = typeof search.view === "string" && isView(search.view) ? search.view : "all";
  const q = typeof search.q === "string" ? search.q.slice(0, 100) : "";
  return { ...(view !== "all" && { view }), ...(q && { q }) };
}
