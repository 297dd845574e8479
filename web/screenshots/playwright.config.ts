/** Starts the demo, and draws every picture in `docs/images` from it. `make screenshots` runs this. */
import { join } from "node:path";
import { defineConfig } from "@playwright/test";
import { DEFAULT_BROWSER } from "../e2e/launch-options.ts";

const FONTS = join(import.meta.dirname, "fonts.conf");

export default defineConfig({
  testDir: ".",
  outputDir: "../node_modules/.screenshots",
  // The files run in name order. `panel` comes first, because the others change the demo's chats.
  workers: 1,
  reporter: "list",
  timeout: 180_000,
  expect: { timeout: 90_000 },
  use: {
    launchOptions: { ...DEFAULT_BROWSER, env: { ...process.env, FONTCONFIG_FILE: FONTS } },
    deviceScaleFactor: 2,
    locale: "en-US",
    timezoneId: "America/Los_Angeles",
    reducedMotion: "reduce",
  },
  webServer: {
    command: "../../scripts/demo.sh",
    env: { DESKBELL__CHAT_API__URGENT_MARKS_PER_HOUR: "0", DESKBELL__ADMIN__LOGINS_PER_IP_PER_MINUTE: "100" },
    wait: { stdout: /the demo is ready/, stderr: /the demo is ready/ },
    // The log is long. If the demo fails to start, `make demo` shows why.
    stderr: "ignore",
    // Long enough for a first build.
    timeout: 30 * 60_000,
    gracefulShutdown: { signal: "SIGTERM", timeout: 30_000 },
  },
});
