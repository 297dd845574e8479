/** What the inbox's address says beyond its path. */
import { VIEWS, type View } from "../../conversations/lists.ts";

export interface InboxSearch {
  view?: View;
  q?: string;
}

export function inboxSearch(search: Record<string, unknown>): InboxSearch {
  const view = VIEWS.find((one) => one === search.view);
  const q = typeof search.q === "string" ? search.q.slice(0, 100) : "";
  return { ...(view && view !== "all" && { view }), ...(q && { q }) };
}
