/** Inbox queries. */

import type { FollowUp } from "@deskbell/core/api/types.ts";
import { inboxQueries } from "@deskbell/core/conversations/queries.ts";
import { queryOptions } from "@tanstack/react-query";
import { api, unwrap } from "../api/client.ts";

export const { listQuery, conversationQuery, sameCustomerQuery, quickRepliesQuery } = inboxQueries(api);

/** The server stops counting at 100. */
export const waitingCountQuery = queryOptions({
  queryKey: ["counts"],
  queryFn: async ({ signal }) =>
    (await unwrap(api.GET("/api/v1/conversations/waiting-count", { signal }))).waiting,
});

export const formatWaitingCount = (count: number) => (count > 99 ? "99+" : String(count));

export const followUpsQuery = queryOptions({
  queryKey: ["follow-ups"],
  queryFn: async ({ signal }): Promise<readonly FollowUp[]> =>
    (await unwrap(api.GET("/api/v1/follow-ups", { signal }))).follow_ups,
});

export const usersQuery = queryOptions({
  queryKey: ["users"],
  queryFn: async ({ signal }) => (await unwrap(api.GET("/api/v1/users", { signal }))).users,
  staleTime: 60_000,
});
