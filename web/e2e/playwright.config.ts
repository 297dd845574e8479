/**
 * The `widget` and `panel` projects only need the build. The full-stack tests run against real servers, both as one
 * process and as three services.
 */
import { defineConfig, devices } from "@playwright/test";
import { isQuickSuite } from "./is-quick-suite.ts";
import { DEFAULT_BROWSER } from "./launch-options.ts";

// For the fake servers, which run in the test's process.
process.env.TZ = "UTC";

export default defineConfig({
  testDir: ".",
  outputDir: "../node_modules/.e2e",
  ...(isQuickSuite && { grep: /@quick/ }),
  fullyParallel: true,
  // Each project starts its own workers and browsers, which is a large share of the quick suite.
  workers: isQuickSuite ? 2 : 3,
  forbidOnly: true,
  // Retry in case the browser crashes. Tests that only pass on retry are reported as flaky and should be fixed.
  retries: 1,
  reporter: "list",
  timeout: 180_000,
  // Long enough for a page to load on a busy machine.
  expect: { timeout: 30_000 },
  use: {
    ...devices["Desktop Chrome"],
    launchOptions: DEFAULT_BROWSER,
    timezoneId: "UTC",
  },
  projects: [
    { name: "widget", testDir: "widget" },
    // Block the service worker, which would refill its offline cache for every test.
    { name: "panel", testDir: "admin", use: { serviceWorkers: "block" } },
    { name: "embedded", testDir: "full-stack", fullyParallel: false, metadata: { mode: "embedded" } },
    { name: "webkit", testDir: "webkit", metadata: { mode: "embedded" } },
    {
      name: "services",
      testDir: "full-stack",
      fullyParallel: false,
      metadata: { mode: "services" },
      ...(isQuickSuite && { grep: /@services/ }),
    },
  ],
});
