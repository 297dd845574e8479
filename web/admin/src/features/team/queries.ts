import { queryOptions } from "@tanstack/react-query";
import { api, the } from "../../api/client.ts";

export const teamQuery = queryOptions({
  queryKey: ["team"],
  queryFn: ({ signal }) => the(api.GET("/api/v1/users", { signal })),
});

export const invitationsQuery = queryOptions({
  queryKey: ["invitations"],
  queryFn: ({ signal }) => the(api.GET("/api/v1/invitations", { signal })),
});
