/** Rating and transcript settings. Agents load them too, because they affect the chat menu. */
import type { Schemas } from "@deskbell/api-client/admin";
import { queryOptions } from "@tanstack/react-query";
import { api, the } from "../../api/client.ts";

export type AfterChat = Schemas["AfterChat"];

export const afterChatQuery = queryOptions({
  queryKey: ["after-chat"],
  queryFn: ({ signal }) => the<AfterChat>(api.GET("/api/v1/after-chat", { signal })),
  staleTime: 60_000,
});
