/** The current user and route guards. */
import { queryOptions, useSuspenseQuery } from "@tanstack/react-query";
import { redirect } from "@tanstack/react-router";
import { api, the } from "../api/client.ts";
import { Problem } from "../api/problem.ts";
import type { Me } from "../api/types.ts";
import { isInstalled, offline } from "../offline/part.ts";
import { queries } from "./queries.ts";

export const meQuery = queryOptions({
  queryKey: ["me"],
  queryFn: ({ signal }) => the<Me>(api.GET("/api/v1/me", { signal })),
  staleTime: 60_000,
});

/** Returns the current user. Only for pages inside the shell. */
export function useMe(): Me {
  return useSuspenseQuery(meQuery).data;
}

/** Redirects to the login page if there's no session, and returns after login. */
export async function needSession({ location }: { location: { href: string } }): Promise<void> {
  if (isInstalled() && !queries.getQueryData(meQuery.queryKey)) await (await offline()).openApp();
  try {
    // Fail fast when offline.
    await queries.ensureQueryData(navigator.onLine ? meQuery : { ...meQuery, retry: false });
  } catch (error) {
    if (!(error instanceof Problem) || error.status !== 401) throw error;
    const next = location.href === "/" || location.href === "/inbox" ? {} : { next: location.href };
    throw redirect({ to: "/login", search: next, replace: true });
  }
}

/** Guards admin-only pages inside the shell, even if the API lets agents read some of their data. */
export function needAdmin(): void {
  if (queries.getQueryData(meQuery.queryKey)?.role === "admin") return;
  throw new Problem(403, { code: "forbidden", detail: "ask an administrator to do this for you" });
}

export async function refuseSession(): Promise<void> {
  const me = await queries.fetchQuery({ ...meQuery, retry: false, staleTime: 0 }).catch((error) => {
    // Every logout and session expiry ends up here, so clear the offline cache.
    if (Problem.is(error, "unauthorized"))
      void offline().then(({ forgetCopy }) => forgetCopy(), console.info);
  });
  if (me) throw redirect({ to: "/inbox", replace: true });
}
