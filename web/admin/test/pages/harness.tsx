/** Renders the admin panel in a simulated DOM, against the fake admin-api. It has no layout: test that in a browser. */
import "@testing-library/jest-dom/vitest";
import nodeConsole from "node:console";
import { QueryClientProvider } from "@tanstack/react-query";
import { createMemoryHistory, createRouter, RouterProvider } from "@tanstack/react-router";
import { cleanup, configure, render } from "@testing-library/react";
import { test as base } from "vitest";
import type { FakeDb } from "../../../e2e/fake/admin/db.ts";
import { FakeAdmin } from "../../../e2e/fake/admin/server.ts";
import { startAtFixedDate } from "../../../e2e/fake/clock.ts";
import { queryClient } from "../../src/app/query-client.ts";
import { registerRenderer, ToastProvider } from "../../src/ui/toast.tsx";

declare const happyDOM: { setURL(url: string): void };

configure({ asyncUtilTimeout: 15_000 });
// happy-dom logs failed requests directly. Through Vitest, they are shown only when a test fails.
nodeConsole.error = (...parts) => console.warn(...parts);

// The API client reads the page's origin on import, so tests share one server and the panel is imported after it starts.
const server = await FakeAdmin.listen();
happyDOM.setURL(server.url);
const { router } = await import("../../src/app/router.tsx");

export const test = base.extend<{ server: FakeAdmin; db: FakeDb }>({
  server: [
    async ({ task: _ }, use) => {
      const restoreDate = startAtFixedDate();
      server.reset();
      server.db.loggedIn = true;
      await use(server);
      close();
      localStorage.clear();
      sessionStorage.clear();
      restoreDate();
    },
    { auto: true },
  ],
  db: ({ server }, use) => use(server.db),
});

/** Loads the panel at `path`. Returns a function that gives its current path. */
export async function open(path: string): Promise<() => string> {
  close();
  happyDOM.setURL(server.url + path);
  const history = createMemoryHistory({ initialEntries: [path] });
  const fresh = createRouter({ ...router.options, history });
  await fresh.load();
  render(
    <QueryClientProvider client={queryClient}>
      <ToastProvider>
        <RouterProvider router={fresh} />
      </ToastProvider>
    </QueryClientProvider>,
  );
  return () => history.location.pathname;
}

function close(): void {
  cleanup();
  queryClient.clear();
  // Discards queued toasts.
  registerRenderer({ show: () => undefined, close: () => undefined })();
}
