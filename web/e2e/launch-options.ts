/** Launch options. Chromium's headless shell is the default where installed, because it needs about half the CPU. */
import { existsSync } from "node:fs";
import type { LaunchOptions } from "@playwright/test";

const HEADLESS_SHELL = "/usr/bin/chromium-headless-shell";

/** For tests of notifications and microphone permissions, which the headless shell lacks. */
export const FULL_BROWSER: LaunchOptions = {
  executablePath: process.env.CHROMIUM ?? "/usr/bin/chromium",
  args: [
    "--disable-background-networking",
    "--disable-component-update",
    "--disable-gpu",
    "--disable-sync",
    "--use-fake-device-for-media-stream",
  ],
};

export const DEFAULT_BROWSER: LaunchOptions =
  !process.env.CHROMIUM && existsSync(HEADLESS_SHELL)
    ? { ...FULL_BROWSER, executablePath: HEADLESS_SHELL }
    : FULL_BROWSER;
