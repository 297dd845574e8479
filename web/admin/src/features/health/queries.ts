import { queryOptions, useQuery } from "@tanstack/react-query";
import { api, unwrap } from "../../api/client.ts";

const POLL_INTERVAL_MS = 15_000;

export const healthQuery = queryOptions({
  queryKey: ["health"],
  queryFn: ({ signal }) => unwrap(api.GET("/api/v1/health", { signal })),
  refetchInterval: POLL_INTERVAL_MS,
});

/** Returns null if file storage isn't configured, or undefined while loading. The shell keeps this query fresh. */
export function useFileStorage() {
  const { data } = useQuery({ ...healthQuery, refetchInterval: false, staleTime: Number.POSITIVE_INFINITY });
  return data && (data.files ?? null);
}

export const deadLettersQuery = queryOptions({
  queryKey: ["dead-letters"],
  queryFn: ({ signal }) => unwrap(api.GET("/api/v1/dead-letters", { signal })),
});

export const heartbeatQuery = queryOptions({
  queryKey: ["heartbeat"],
  queryFn: ({ signal }) => unwrap(api.GET("/api/v1/heartbeat", { signal })),
});
