/** Queries for routing and the on-call schedule. */
import type { Schemas } from "@deskbell/api-client/admin";
import { queryOptions } from "@tanstack/react-query";
import { api, the } from "../../api/client.ts";

export const routingQuery = queryOptions({
  queryKey: ["routing"],
  queryFn: () => the<Schemas["StoredRouting"]>(api.GET("/api/v1/routing")),
});

export const dutyQuery = queryOptions({
  queryKey: ["duty"],
  queryFn: () => the<Schemas["Duty"]>(api.GET("/api/v1/duty")),
});
