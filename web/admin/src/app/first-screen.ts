/** Requests the first screen's data together with the session, instead of one round trip after another. */

import { getSections } from "@deskbell/core/conversations/filter-and-sort.ts";
import type { ParsedLocation } from "@tanstack/react-router";
import { listQuery } from "../conversations/queries.ts";
import { parseInboxSearch } from "../features/inbox/search-params.ts";
import { settingsQuery } from "../features/notifications/queries.ts";
import { queryClient } from "./query-client.ts";

export function prefetchFirstScreen({ pathname, search }: ParsedLocation): void {
  if (queryClient.getQueryState(settingsQuery.queryKey)) {
    return;
  }
  void queryClient.prefetchQuery({ ...settingsQuery, retry: false });
  if (pathname !== "/" && !pathname.startsWith("/inbox")) {
    return;
  }
  const { view = "all", q = "" } = parseInboxSearch(search);
  for (const { filter } of getSections(view, q)) {
    void queryClient.prefetchInfiniteQuery(listQuery(filter));
  }
}
