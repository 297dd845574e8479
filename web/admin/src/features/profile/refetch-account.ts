/** Refetches the current user after an account change. */
import { queryClient } from "../../app/query-client.ts";
import { meQuery } from "../../app/session.ts";

export function refetchAccount(): Promise<void> {
  return queryClient.invalidateQueries(meQuery);
}
