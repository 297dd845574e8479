/** The chat button keeps clear of the site's own fixed controls. */
import type { Page } from "@playwright/test";
import { PHONE, pageWithWidget } from "../host-pages.ts";
import { expect, test, type Visitor } from "../widget-fixtures.ts";

const TALL = '<div style="height:3000px"></div>';
const CALL_BAR =
  '<a id="own" href="tel:5550100" style="position:fixed;inset:auto 0 0;padding:20px">Call now</a>';
const DEFAULT_OFFSET_PX = 20;

test.use(PHONE);

async function offset(visitor: Visitor): Promise<number> {
  const box = await visitor.button.boundingBox();
  return box ? PHONE.viewport.height - box.y - box.height : Number.NaN;
}

async function expectClear(page: Page, visitor: Visitor): Promise<void> {
  const ownTop = (await page.locator("#own").boundingBox())?.y ?? 0;
  await expect.poll(() => offset(visitor)).toBeGreaterThan(PHONE.viewport.height - ownTop);
}

for (const [name, html] of Object.entries({
  "a call bar": CALL_BAR,
  "a sticky quote button": `${TALL}<div style="position:sticky;bottom:0"><button id="own" style="width:100%;height:60px">Quote</button></div>`,
  "a banner in a backdrop": `<div style="position:fixed;inset:0">${CALL_BAR.replace("fixed", "absolute")}</div>`,
  "stacked cookie buttons": `<div style="position:fixed;inset:auto 0 0;height:400px;display:grid;align-content:end">
    <button id="own" style="height:60px">Accept</button><button style="height:60px">Reject</button></div>`,
})) {
  test(`button sits above ${name}`, async ({ page, server, site, visitor }) => {
    site.addPage("/", pageWithWidget(server, html));
    await page.goto(site.url);
    await expectClear(page, visitor);
  });
}

test("button moves when a bar appears, and returns when it's gone", async ({
  page,
  server,
  site,
  visitor,
}) => {
  site.addPage("/", pageWithWidget(server));
  await page.goto(site.url);
  await expect.poll(() => offset(visitor)).toBe(DEFAULT_OFFSET_PX);

  await page.evaluate((html) => document.body.insertAdjacentHTML("beforeend", html), CALL_BAR);
  await expectClear(page, visitor);

  await page.locator("#own").evaluate((bar) => bar.toggleAttribute("hidden"));
  await expect.poll(() => offset(visitor)).toBe(DEFAULT_OFFSET_PX);
});

for (const [name, html, expected] of [
  ["the site sets an offset", `<style>:root{--deskbell-offset-y:8px}</style>${CALL_BAR}`, 8],
  [
    "a link scrolls under it",
    '<a href="/" style="display:block;height:3000px">Gallery</a>',
    DEFAULT_OFFSET_PX,
  ],
  [
    "the page scrolls in a fixed container",
    '<div style="position:fixed;inset:0;overflow:auto"><a href="/" style="display:block;margin-top:650px;height:300px">Gallery</a></div>',
    DEFAULT_OFFSET_PX,
  ],
] as const) {
  test(`button stays put if ${name}`, async ({ page, server, site, visitor }) => {
    site.addPage("/", pageWithWidget(server, html));
    await page.goto(site.url);
    await expect(page.locator("deskbell-chat .at")).toHaveAttribute("style", /--deskbell-clearance/);
    expect(await offset(visitor)).toBe(expected);
  });
}
