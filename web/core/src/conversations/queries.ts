/** Inbox queries. `live/stale-responses.ts` keeps them up to date. */
import { infiniteQueryOptions, keepPreviousData, queryOptions } from "@tanstack/react-query";
import { type Api, unwrap } from "../api/client.ts";
import type { Conversation, ConversationPage, QuickReplies } from "../api/types.ts";
import { type Filter, PAGE_SIZE } from "./filter-and-sort.ts";

export function inboxQueries(api: Api) {
  const listQuery = (filter: Filter) =>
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

  const conversationQuery = (id: string) =>
    queryOptions({
      queryKey: ["conversation", id],
      queryFn: ({ signal }) =>
        unwrap<Conversation>(api.GET("/api/v1/conversations/{id}", { params: { path: { id } }, signal })),
    });

  /** Other chats with the same customer. */
  const sameCustomerQuery = ({ id, phone, email }: Conversation) =>
    queryOptions({
      queryKey: ["same-customer", id, phone, email],
      queryFn: async ({ signal }): Promise<readonly Conversation[]> => {
        const params = { path: { id } };
        return (await unwrap(api.GET("/api/v1/conversations/{id}/same-customer", { params, signal })))
          .conversations;
      },
    });

  const quickRepliesQuery = queryOptions({
    queryKey: ["quick-replies"],
    queryFn: ({ signal }) => unwrap<QuickReplies>(api.GET("/api/v1/quick-replies", { signal })),
    staleTime: 60_000,
  });

  return { listQuery, conversationQuery, sameCustomerQuery, quickRepliesQuery };
}
