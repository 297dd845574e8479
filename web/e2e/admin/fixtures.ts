/** Admin panel fixtures: a fake admin-api and a logged-in user. Console errors fail the test. */

import { expect, type Locator, type Page } from "@playwright/test";
import type { FakeDb } from "../fake/admin/db.ts";
import { FakeAdmin } from "../fake/admin/server.ts";
import { test as base } from "../fixed-date.ts";

interface Fixtures {
  server: FakeAdmin;
  db: FakeDb;
  /** Console errors, including CSP violations, and uncaught exceptions. */
  consoleErrors: string[];
}

export const test = base.extend<Fixtures>({
  // biome-ignore lint/correctness/noEmptyPattern: Playwright requires a destructuring pattern
  server: async ({}, use) => {
    const server = await FakeAdmin.listen();
    server.db.loggedIn = true;
    await use(server);
    await server.close();
  },
  db: async ({ server }, use) => use(server.db),
  consoleErrors: [
    async ({ page }, use) => {
      const consoleErrors: string[] = [];
      page.on("pageerror", (error) => consoleErrors.push(String(error)));
      page.on("console", (message) => {
        const text = message.text();
        if (message.type() === "error" && !text.startsWith("Failed to load resource")) {
          consoleErrors.push(text);
        }
      });
      await use(consoleErrors);
      expect(consoleErrors.filter((text) => !text.includes("WebSocket connection to"))).toEqual([]);
    },
    { auto: true },
  ],
});

/** The chat that is open in Live Chat. */
export function chatPane(page: Page): Locator {
  return page.getByRole("region", { name: "Chat", exact: true });
}

/** Closes the open chat and confirms the warning that the customer is still waiting. */
export async function closeAnyway(page: Page): Promise<void> {
  await chatPane(page).getByRole("button", { name: "Close", exact: true }).click();
  await page.getByRole("button", { name: "Close anyway" }).click();
}

export { expectAccessible } from "../accessibility.ts";
export { expect };
