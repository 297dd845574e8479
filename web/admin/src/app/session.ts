/** The current user and route guards. */

import { Problem } from "@deskbell/core/api/problem.ts";
import type { Me } from "@deskbell/core/api/types.ts";
import { queryOptions, useSuspenseQuery } from "@tanstack/react-query";
import { type ParsedLocation, redirect } from "@tanstack/react-router";
import { api, unwrap } from "../api/client.ts";
import { discardEarlyResponses } from "../api/early-responses.ts";
import { isInstalled, loadOffline } from "../offline/lazy.ts";
import { prefetchFirstScreen } from "./first-screen.ts";
import { queryClient } from "./query-client.ts";

export const meQuery = queryOptions({
  queryKey: ["me"],
  queryFn: ({ signal }) => unwrap<Me>(api.GET("/api/v1/me", { signal })),
  staleTime: 60_000,
});

/** Returns the current user. Only for pages inside the shell. */
export function useMe(): Me {
  return useSuspenseQuery(meQuery).data;
}

/** Redirects to the login page if there's no session, and returns after login. */
export async function requireSession({ location }: { location: ParsedLocation }): Promise<void> {
  if (isInstalled() && !queryClient.getQueryData(meQuery.queryKey)) {
    await (await loadOffline()).restoreOfflineSession();
  }

  prefetchFirstScreen(location);
  try {
    // Fail fast when offline.
    await queryClient.ensureQueryData(navigator.onLine ? meQuery : { ...meQuery, retry: false });
  } catch (error) {
    if (!(error instanceof Problem) || error.status !== 401) {
      throw error;
    }
    const next = location.href === "/" || location.href === "/inbox" ? {} : { next: location.href };
    throw redirect({ to: "/login", search: next, replace: true });
  } finally {
    // The other prefetches take their responses within this task.
    setTimeout(discardEarlyResponses);
  }
}

/** Guards admin-only pages inside the shell, even if the API lets agents read some of their data. */
export function requireAdmin(): void {
  if (queryClient.getQueryData(meQuery.queryKey)?.role === "admin") {
    return;
  }
  throw new Problem(403, { code: "forbidden", detail: "ask an administrator to do this for you" });
}

export async function redirectIfLoggedIn(): Promise<void> {
  const me = await queryClient.fetchQuery({ ...meQuery, retry: false, staleTime: 0 }).catch((error) => {
    // Every logout and session expiry ends up here, so clear the offline cache.
    if (Problem.is(error, "unauthorized")) {
      void loadOffline().then(({ purgeCache }) => purgeCache(), console.info);
    }
  });
  if (me) {
    throw redirect({ to: "/inbox", replace: true });
  }
}
