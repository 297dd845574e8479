/** The paginated audit log, newest first. */
import { infiniteQueryOptions } from "@tanstack/react-query";
import { api, the } from "../../api/client.ts";

const PAGE = 100;

export const auditQuery = infiniteQueryOptions({
  queryKey: ["audit"],
  queryFn: ({ pageParam, signal }) => {
    const query = { limit: PAGE, ...(pageParam && { cursor: pageParam }) };
    return the(api.GET("/api/v1/audit", { params: { query }, signal }));
  },
  initialPageParam: null as string | null,
  getNextPageParam: (page) => page.next_cursor ?? null,
});
