/** Inbox queries. */
import { infiniteQueryOptions, keepPreviousData, queryOptions } from "@tanstack/react-query";
import { api, the } from "../api/client.ts";
import type { Conversation, ConversationPage, Counts, FollowUp, QuickReplies } from "../api/types.ts";
import type { Filter } from "./lists.ts";

const PAGE = 50;

export const listQuery = (filter: Filter) =>
  infiniteQueryOptions({
    queryKey: ["conversations", filter],
    queryFn: ({ pageParam: cursor, signal }) =>
      the<ConversationPage>(
        api.GET("/api/v1/conversations", {
          params: { query: { ...filter, limit: PAGE, ...(cursor && { cursor }) } },
          signal,
        }),
      ),
    initialPageParam: "",
    getNextPageParam: (page) => page.next_cursor ?? undefined,
    placeholderData: keepPreviousData,
  });

export const countsQuery = queryOptions({
  queryKey: ["counts"],
  queryFn: ({ signal }) => the<Counts>(api.GET("/api/v1/conversations/counts", { signal })),
});

export const followUpsQuery = queryOptions({
  queryKey: ["follow-ups"],
  queryFn: async ({ signal }): Promise<readonly FollowUp[]> =>
    (await the(api.GET("/api/v1/follow-ups", { signal }))).follow_ups,
});

export const conversationQuery = (id: string) =>
  queryOptions({
    queryKey: ["conversation", id],
    queryFn: ({ signal }) =>
      the<Conversation>(api.GET("/api/v1/conversations/{id}", { params: { path: { id } }, signal })),
  });

/** Other chats with the same customer. */
export const sameCustomerQuery = ({ id, phone, email }: Conversation) =>
  queryOptions({
    queryKey: ["same-customer", id, phone, email],
    queryFn: async ({ signal }): Promise<readonly Conversation[]> => {
      const params = { path: { id } };
      return (await the(api.GET("/api/v1/conversations/{id}/same-customer", { params, signal })))
        .conversations;
    },
  });

export const quickRepliesQuery = queryOptions({
  queryKey: ["quick-replies"],
  queryFn: ({ signal }) => the<QuickReplies>(api.GET("/api/v1/quick-replies", { signal })),
  staleTime: 60_000,
});

export const usersQuery = queryOptions({
  queryKey: ["users"],
  queryFn: async ({ signal }) => (await the(api.GET("/api/v1/users", { signal }))).users,
  staleTime: 60_000,
});
