/** Redirects to the login page when the session expires, and returns after login. */

import { Problem } from "@deskbell/core/api/problem.ts";
import type { QueryClient } from "@tanstack/react-query";
import type { AnyRouter } from "@tanstack/react-router";

/** If the session turns out to be valid, the login page redirects back. */
export async function redirectToLogin(router: AnyRouter, queries: QueryClient): Promise<void> {
  const { href, pathname } = router.state.location;
  if (pathname === "/login") {
    return;
  }
  await router.navigate({ to: "/login", search: { next: href }, replace: true });
  queries.removeQueries({ queryKey: ["me"] });
}

/** Checks every failed query and mutation for an expired session. */
export function watchSessionExpiry(router: AnyRouter, queries: QueryClient): void {
  const handleError = (error: unknown, key?: unknown) => {
    // Without a user, `requireSession` redirects instead.
    const hadSession = queries.getQueryData(["me"]) !== undefined;
    if (Problem.is(error, "unauthorized") && key !== "me" && hadSession) {
      void redirectToLogin(router, queries);
    }
  };

  queries.getQueryCache().subscribe(({ type, query }) => {
    if (type === "updated" && query.state.status === "error") {
      handleError(query.state.error, query.queryKey[0]);
    }
  });
  queries.getMutationCache().subscribe(({ type, mutation }) => {
    if (type === "updated") {
      handleError(mutation.state.error, mutation.options.mutationKey?.[0]);
    }
  });
}
