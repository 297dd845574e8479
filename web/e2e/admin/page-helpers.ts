/** Helpers shared by the settings page tests. */
import type { Locator, Page } from "@playwright/test";
import { COLOR_RULES } from "../accessibility.ts";
import { isQuickSuite } from "../is-quick-suite.ts";
import { expect, expectAccessible } from "./fixtures.ts";

export async function expectNoXss(page: Page): Promise<void> {
  expect(await page.evaluate(() => "hit" in window)).toBe(false);
}

/**
 * Clicks "Copy" in the container and returns the clipboard text. Requires clipboard permissions. Pauses the clock
 * because "Copied" only appears briefly.
 */
export async function clickCopy(container: Locator): Promise<string> {
  const { clock } = container.page();
  await clock.pauseAt(Date.now() + 1_000);
  await container.getByRole("button", { name: "Copy" }).click();
  await expect(container.getByRole("button", { name: "Copied" })).toBeVisible();
  await clock.resume();
  return container.page().evaluate(() => navigator.clipboard.readText());
}

const DESKTOP = { width: 1280, height: 860 };
const PHONE = { width: 360, height: 740 };
const SCREENS = [
  ["light", DESKTOP],
  ["light", PHONE],
  ["dark", DESKTOP],
  ["dark", PHONE],
] as const;

/** No axe violation and no horizontal overflow on any of the screens. The quick suite checks only the last. */
export async function expectAccessibleEverywhere(page: Page): Promise<void> {
  for (const [colorScheme, viewport] of isQuickSuite ? SCREENS.slice(-1) : SCREENS) {
    await page.emulateMedia({ colorScheme, reducedMotion: "reduce" });
    await page.setViewportSize(viewport);
    // Scroll to the bottom so the save bar doesn't cover anything.
    await page.locator("#content").evaluateAll((panes) => {
      for (const pane of panes) {
        pane.scrollTop = pane.scrollHeight;
      }
    });
    // Dark mode only changes colors, so skip the rules already checked in light mode.
    await expectAccessible(page, colorScheme === "dark" && !isQuickSuite ? COLOR_RULES : undefined);
    const overflow = await page.locator("main").evaluate((main) => {
      const panes: Element[] = [main];
      for (let pane = main.parentElement; pane; pane = pane.parentElement) {
        panes.push(pane);
      }
      return Math.max(...panes.map((pane) => pane.scrollWidth - pane.clientWidth));
    });
    expect(overflow, `at ${viewport.width} px`).toBeLessThanOrEqual(0);
  }
  await page.setViewportSize(DESKTOP);
}
