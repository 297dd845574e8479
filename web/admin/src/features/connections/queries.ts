/** Admin-only queries for integrations. */
import type { Schemas } from "@deskbell/api-client/admin";
import { infiniteQueryOptions, queryOptions } from "@tanstack/react-query";
import { api, the } from "../../api/client.ts";
import { queries } from "../../app/queries.ts";
import { nextLook } from "./outgoing.ts";

export type Hook = Schemas["Hook"];
export type HookEvent = Schemas["HookEvent"];
export type Token = Schemas["ApiToken"];
export type Identity = Schemas["Identity"];

const LOG_PAGE = 10;
const OPEN_LOG_MS = 5_000;
const FAILED_MAILS_SHOWN = 5;

export const hooksQuery = queryOptions({
  queryKey: ["hooks"],
  queryFn: async ({ signal }) => (await the(api.GET("/api/v1/hooks", { signal }))).hooks,
});

export const tokensQuery = queryOptions({
  queryKey: ["tokens"],
  queryFn: async ({ signal }) => (await the(api.GET("/api/v1/tokens", { signal }))).tokens,
});

export const identityQuery = queryOptions({
  queryKey: ["identity"],
  queryFn: ({ signal }) => the<Identity>(api.GET("/api/v1/identity", { signal })),
});

/** Polls while the log is open, because deliveries have no live events. */
export const logQuery = (hook: string, failed: boolean, isOpen: boolean) =>
  infiniteQueryOptions({
    queryKey: ["outgoing", hook, failed],
    queryFn: ({ pageParam: cursor, signal }) =>
      the<Schemas["OutgoingPage"]>(
        api.GET("/api/v1/outgoing", {
          params: { query: { hook, failed, limit: LOG_PAGE, ...(cursor && { cursor }) } },
          signal,
        }),
      ),
    initialPageParam: "",
    getNextPageParam: (page) => page.next_cursor ?? undefined,
    refetchOnMount: isOpen ? "always" : true,
    refetchInterval: ({ state }) => {
      const next = nextLook(state.data?.pages.flatMap((page) => page.outgoing) ?? [], Date.now());
      return isOpen ? Math.min(next || OPEN_LOG_MS, OPEN_LOG_MS) : next;
    },
  });

export const failedMailsQuery = queryOptions({
  queryKey: ["outgoing", "failed mails"],
  queryFn: async ({ signal }) => {
    const query = { transcripts: true, failed: true, limit: FAILED_MAILS_SHOWN };
    return (await the(api.GET("/api/v1/outgoing", { params: { query }, signal }))).outgoing;
  },
});

export const readHooksAgain = () => queries.invalidateQueries({ queryKey: hooksQuery.queryKey });
export const readTokensAgain = () => queries.invalidateQueries({ queryKey: tokensQuery.queryKey });
export const readLogsAgain = () => queries.invalidateQueries({ queryKey: ["outgoing"] });
