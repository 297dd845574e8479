/** Whether everything works. */
import { queryOptions, useQuery } from "@tanstack/react-query";
import { api, the } from "../../api/client.ts";

const LOOK_AGAIN_MS = 15_000;

export const healthQuery = queryOptions({
  queryKey: ["health"],
  queryFn: ({ signal }) => the(api.GET("/api/v1/health", { signal })),
  refetchInterval: LOOK_AGAIN_MS,
});

/** Null where the installation has no place for files, undefined until that is known. The shell keeps it fresh. */
export function useFileStorage() {
  const { data } = useQuery({ ...healthQuery, refetchInterval: false, staleTime: Number.POSITIVE_INFINITY });
  return data && (data.files ?? null);
}

export const deadLettersQuery = queryOptions({
  queryKey: ["dead-letters"],
  queryFn: ({ signal }) => the(api.GET("/api/v1/dead-letters", { signal })),
});
