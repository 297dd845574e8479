/** What axe finds wrong with a page. */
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

/** A document gets axe once, however often it is looked at: that takes longer than the look. */
export async function expectAccessible(page: Page, rules = tags): Promise<void> {
  if (await page.evaluate(() => !window.axe)) await page.evaluate(axe.source);
  const found = await page.evaluate(async (runOnly) => {
    // What fades in has too little contrast until it is there.
    for (const one of document.getAnimations())
      if (one.effect?.getComputedTiming().endTime !== Number.POSITIVE_INFINITY) one.finish();
    const results = await window.axe?.run({ runOnly, resultTypes: ["violations"] });
    return results?.violations.map(
      ({ id, nodes }) => `${id}: ${nodes.map(({ target }) => target.join(" ")).join(", ")}`,
    );
  }, rules);
  expect(found).toEqual([]);
}
