/** Queries for the user's passkeys and sessions. */
import { queryOptions } from "@tanstack/react-query";
import { api, unwrap } from "../../api/client.ts";

export const passkeysQuery = queryOptions({
  queryKey: ["passkeys"],
  queryFn: ({ signal }) => unwrap(api.GET("/api/v1/me/passkeys", { signal })),
});

export const sessionsQuery = queryOptions({
  queryKey: ["sessions"],
  queryFn: ({ signal }) => unwrap(api.GET("/api/v1/me/sessions", { signal })),
});
