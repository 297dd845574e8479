/** Launch options. Chromium's headless shell is the default where installed, because it needs about half the CPU. */
import { execFileSync } from "node:child_process";
import { existsSync } from "node:fs";
import { join } from "node:path";
import type { LaunchOptions } from "@playwright/test";

const FIND_CHROMIUM = join(import.meta.dirname, "../../scripts/find-chromium.sh");
const HEADLESS_SHELL = "/usr/bin/chromium-headless-shell";

/** For tests of notifications and microphone permissions, which the headless shell lacks. */
export const FULL_BROWSER: LaunchOptions = {
  executablePath: execFileSync(FIND_CHROMIUM, { encoding: "utf8" }).trim(),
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
