/** Projects `widget` and `panel` need the build only; the stories are told on real servers, in one process and as three services. */
import { defineConfig, devices } from "@playwright/test";
import { DEFAULT_BROWSER } from "./browser.ts";
import { isQuickSuite } from "./suite.ts";

// For the fake servers, which run in the test's process.
process.env.TZ = "UTC";

export default defineConfig({
  testDir: ".",
  outputDir: "../node_modules/.e2e",
  ...(isQuickSuite && { grep: /@quick/ }),
  fullyParallel: true,
  workers: 3,
  forbidOnly: true,
  // A browser may crash. What passes only the second time is named as flaky: a defect to mend.
  retries: 1,
  reporter: "list",
  timeout: 180_000,
  // As long as a page takes to load on a machine that does other things, too.
  expect: { timeout: 30_000 },
  use: {
    ...devices["Desktop Chrome"],
    launchOptions: DEFAULT_BROWSER,
    timezoneId: "UTC",
  },
  projects: [
    { name: "widget", testDir: "tests" },
    // Without what the panel keeps for times without a network: it would be fetched anew for each test.
    { name: "panel", testDir: "panel", use: { serviceWorkers: "block" } },
    { name: "embedded", testDir: "stories", fullyParallel: false, metadata: { mode: "embedded" } },
    {
      name: "services",
      testDir: "stories",
      fullyParallel: false,
      metadata: { mode: "services" },
      ...(isQuickSuite && { grep: /@services/ }),
    },
  ],
});
