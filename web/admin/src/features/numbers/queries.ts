/** Queries for the report and the chats behind each metric. */
import { infiniteQueryOptions, queryOptions } from "@tanstack/react-query";
import { api, the } from "../../api/client.ts";
import type { Counted } from "./types.ts";

export const numbersQuery = (days: number) =>
  queryOptions({
    queryKey: ["numbers", days],
    queryFn: ({ signal }) => the(api.GET("/api/v1/numbers", { params: { query: { days } }, signal })),
  });

export const asksRatingQuery = queryOptions({
  queryKey: ["numbers", "asks-rating"],
  queryFn: async ({ signal }) => (await the(api.GET("/api/v1/after-chat", { signal }))).ask_rating,
});

/** Not keyed under "conversations", because WebSocket updates insert chats into those lists. */
export const countedQuery = (counted: Counted) =>
  infiniteQueryOptions({
    queryKey: ["numbers", "chats", counted],
    queryFn: ({ pageParam: cursor, signal }) => {
      const query = { ...counted, ...(cursor && { cursor }) };
      return the(api.GET("/api/v1/conversations", { params: { query }, signal }));
    },
    initialPageParam: "",
    getNextPageParam: ({ next_cursor }) => next_cursor ?? undefined,
  });
