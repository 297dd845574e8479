import { queryOptions } from "@tanstack/react-query";
import { api, unwrap } from "../../api/client.ts";

/** Each request queries Twilio and is rate limited, so it's refetched only on demand. */
export const textingQuery = queryOptions({
  queryKey: ["texting setup"],
  queryFn: ({ signal }) => unwrap(api.GET("/api/v1/doctor/texting", { signal })),
  staleTime: Number.POSITIVE_INFINITY,
  retry: false,
});

export const connectionsQuery = queryOptions({
  queryKey: ["connections"],
  queryFn: ({ signal }) => unwrap(api.GET("/api/v1/connections", { signal })),
});
