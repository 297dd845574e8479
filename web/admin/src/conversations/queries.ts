/** Inbox queries. */
import { infiniteQueryOptions, keepPreviousData, queryOptions } from "@tanstack/react-query";
import { api, unwrap } from "../api/client.ts";
import type { Conversation, ConversationPage, FollowUp, QuickReplies } from "../api/types.ts";
import type { Filter } from "./filter-and-sort.ts";

const PAGE_SIZE = 50;

export const listQuery = (filter: Filter) =>
  infiniteQueryOptions({
    queryKey: ["conversations", filter],
    queryFn: ({ pageParam: cursor, signal }) =>
      unwrap<ConversationPage>(
        api.GET("/api/v1/conversations", {
          params: { query: { ...filter, limit: PAGE_SIZE, ...(cursor && { cursor }) } },
          signal,
        }),
      ),
    initialPageParam: "",
    getNextPageParam: (page) => page.next_cursor ?? undefined,
    placeholderData: keepPreviousData,
  });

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

export const conversationQuery = (id: string) =>
  queryOptions({
    queryKey: ["conversation", id],
    queryFn: ({ signal }) =>
      unwrap<Conversation>(api.GET("/api/v1/conversations/{id}", { params: { path: { id } }, signal })),
  });

/** Other chats with the same customer. */
export const sameCustomerQuery = ({ id, phone, email }: Conversation) =>
  queryOptions({
    queryKey: ["same-customer", id, phone, email],
    queryFn: async ({ signal }): Promise<readonly Conversation[]> => {
      const params = { path: { id } };
      return (await unwrap(api.GET("/api/v1/conversations/{id}/same-customer", { params, signal })))
        .conversations;
    },
  });

export const quickRepliesQuery = queryOptions({
  queryKey: ["quick-replies"],
  queryFn: ({ signal }) => unwrap<QuickReplies>(api.GET("/api/v1/quick-replies", { signal })),
  staleTime: 60_000,
});

export const usersQuery = queryOptions({
  queryKey: ["users"],
  queryFn: async ({ signal }) => (await unwrap(api.GET("/api/v1/users", { signal }))).users,
  staleTime: 60_000,
});
