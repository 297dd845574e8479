/** Scripts found on older websites. */
import { PHONE, pageWithWidget } from "../host-pages.ts";
import { expect, test } from "../widget-fixtures.ts";

test("Enter sends on a page that replaces Event, as MooTools does", async ({
  page,
  server,
  site,
  visitor,
}) => {
  site.addPage("/", pageWithWidget(server, "<script>window.Event = function () {}</script>"));
  await page.goto(site.url);
  await visitor.startChat("Hello");
  await visitor.send("Are you there?");
  await expect(page.locator(".bubble")).toHaveText(["Hello", "Are you there?"]);
});

const TAP_BLOCKERS = {
  "copy protection": "document.onmousedown = document.onselectstart = () => false",
  "a fast-tap script": "document.ontouchend = (event) => { event.preventDefault(); event.target.click() }",
};

test.describe("on a phone", () => {
  test.use(PHONE);

  for (const [name, code] of Object.entries(TAP_BLOCKERS)) {
    test(`fields accept taps on a page with ${name}`, async ({ page, server, site, visitor }) => {
      site.addPage("/", pageWithWidget(server, `<script>${code}</script>`));
      await page.goto(site.url);
      await visitor.button.tap();
      await page.locator("#phone").tap();
      await page.keyboard.type("415");
      await expect(page.locator("#phone")).toHaveValue("415");
    });
  }
});
