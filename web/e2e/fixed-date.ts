/** Base fixture for fake-server tests. Pins the date so results don't depend on when they run. */
import { test as base } from "@playwright/test";
import { clockScript, startAtFixedDate } from "./fake/clock.ts";

export const test = base.extend<{ fixedDate: undefined }>({
  fixedDate: [
    async ({ context }, use) => {
      const restore = startAtFixedDate();
      await context.addInitScript(clockScript());
      await use(undefined);
      restore();
    },
    { auto: true },
  ],
});
