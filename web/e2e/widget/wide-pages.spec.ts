/** Pages that are wider than the phone, which then pans or zooms out. */
import type { Locator, Page } from "@playwright/test";
import { PHONE } from "../host-pages.ts";
import { expect, test } from "../widget-fixtures.ts";

const MAP = '<div style="width: 600px; height: 3000px">Map</div>';
const viewportTag = (content: string) => `<meta name="viewport" content="${content}">`;
const USUAL_TAG = viewportTag("width=device-width, initial-scale=1");

const PAGES = {
  "a wide map": USUAL_TAG + MAP,
  "a wide map, right to left": `<html dir="rtl">${USUAL_TAG}${MAP}`,
  "a wide map and CSS zoom": `<html style="zoom: 1.5">${USUAL_TAG}${MAP}`,
  "no initial scale": viewportTag("width=device-width") + MAP,
  "no viewport tag": MAP,
  "a fixed width": viewportTag("width=1200") + MAP,
};

const CORNER = { x: 280, y: 660, width: 60, height: 60 };
const SCREEN = { x: 0, y: 0, ...PHONE.viewport };

/** Where the visitor sees an element, in screen pixels. */
const boxOnScreen = (locator: Locator) =>
  locator.evaluate((element) => {
    const { offsetLeft, offsetTop, scale } = window.visualViewport as VisualViewport;
    const { x, y, width, height } = element.getBoundingClientRect();
    const toScreen = (length: number) => Math.round(length * scale) || 0;
    return {
      x: toScreen(x - offsetLeft),
      y: toScreen(y - offsetTop),
      width: toScreen(width),
      height: toScreen(height),
    };
  });

const coverHalfWithKeyboard = (page: Page) =>
  page.evaluate(() => {
    const viewport = window.visualViewport as VisualViewport;
    Object.defineProperty(viewport, "height", { value: viewport.height / 2 });
    viewport.dispatchEvent(new Event("resize"));
  });

test.use({ ...PHONE, screen: PHONE.viewport });

for (const [name, html] of Object.entries(PAGES)) {
  test(`widget fits the screen on a page with ${name}`, async ({ page, server, site, visitor }) => {
    site.addPage("/", `<!doctype html>${html}<script src="${server.url}/widget.js" async></script>`);
    await page.goto(site.url);
    await expect.poll(() => boxOnScreen(visitor.button)).toEqual(CORNER);
    await page.getByText("Map").evaluate((map) => map.scrollIntoView({ block: "end", inline: "end" }));
    await expect.poll(() => boxOnScreen(visitor.button)).toEqual(CORNER);

    await visitor.button.press("Enter");
    await expect.poll(() => boxOnScreen(visitor.panel)).toEqual(SCREEN);
    await coverHalfWithKeyboard(page);
    expect(await boxOnScreen(visitor.panel)).toEqual({ ...SCREEN, height: SCREEN.height / 2 });
  });
}

test("widget follows a map that loads late, and can be magnified", { tag: "@quick" }, async ({
  page,
  server,
  site,
  visitor,
}) => {
  site.addPage("/", `<!doctype html>${USUAL_TAG}<body><script src="${server.url}/widget.js"></script>`);
  await page.goto(site.url);
  await expect(visitor.button).toBeVisible();
  await page.evaluate((map) => document.body.insertAdjacentHTML("beforeend", map), MAP);
  await expect.poll(() => page.evaluate("innerWidth")).toBeGreaterThan(600);
  await expect.poll(() => boxOnScreen(visitor.button)).toEqual(CORNER);

  await visitor.button.press("Enter");
  const devtools = await page.context().newCDPSession(page);
  await devtools.send("Emulation.setPageScaleFactor", { pageScaleFactor: 2 });
  await page.evaluate("new Promise(requestAnimationFrame)");
  await expect.poll(() => boxOnScreen(visitor.panel)).toMatchObject({ width: SCREEN.width * 2 });
});
