/** Accessibility checks with axe. */
import { expect, type Page } from "@playwright/test";
import axe from "axe-core";

declare global {
  interface Window {
    axe?: typeof axe;
  }
}

/** WCAG 2.2 AA and best practice. */
const tags = ["wcag2a", "wcag2aa", "wcag21a", "wcag21aa", "wcag22aa", "best-practice"];
export const COLOR_RULES = ["color-contrast", "link-in-text-block"];

/** Injects axe only once per document, because loading it is slower than the scan. */
export async function expectAccessible(page: Page, rules = tags): Promise<void> {
  if (await page.evaluate(() => !window.axe)) {
    await page.evaluate(axe.source);
  }
  const violations = await page.evaluate(async (runOnly) => {
    // Finish animations first: an element that is fading in fails the contrast check.
    for (const animation of document.getAnimations()) {
      if (animation.effect?.getComputedTiming().endTime !== Number.POSITIVE_INFINITY) {
        animation.finish();
      }
    }
    const results = await window.axe?.run({ runOnly, resultTypes: ["violations"] });
    return results?.violations.map(
      ({ id, nodes }) => `${id}: ${nodes.map(({ target }) => target.join(" ")).join(", ")}`,
    );
  }, rules);
  expect(violations).toEqual([]);
}
