/** The widget stays visible and accessible with any page style or screen. */
import type { Locator } from "@playwright/test";
import { PHONE, pageWithWidget } from "../host-pages.ts";
import { recordAnnouncements } from "../screen-reader.ts";
import { expect, test } from "../widget-fixtures.ts";

for (const style of [
  "filter: grayscale(1)",
  "transform: translateZ(0)",
  "contain: paint",
  "perspective: 900px",
]) {
  test(`button stays in its corner when the body has ${style}`, async ({ page, server, site, visitor }) => {
    site.addPage(
      "/",
      pageWithWidget(server, "<h1>Shop</h1>", `<style>body { height: 4000px; ${style} }</style>`),
    );
    await page.goto(site.url);
    await expect(visitor.button).toBeInViewport({ ratio: 1 });
    await page.mouse.wheel(0, 900);
    await visitor.open();
    await expect(visitor.panel).toBeInViewport({ ratio: 1 });
  });
}

const computedStyle = (element: Locator, name: string) =>
  element.evaluate((element, name) => getComputedStyle(element).getPropertyValue(name), name);

for (const colorScheme of ["light", "dark"] as const) {
  test(`forced ${colorScheme} colors outline button, icon, and widget`, async ({ page, server, visitor }) => {
    await page.emulateMedia({ forcedColors: "active", colorScheme });
    await page.goto(`${server.url}/demo`);
    await visitor.open();
    const foreground = await computedStyle(visitor.button, "color");
    expect(await computedStyle(visitor.button, "background-color")).not.toBe(foreground);
    await expect(visitor.button.locator("i")).toHaveCSS("border-bottom-color", foreground);
    for (const element of [visitor.button, visitor.panel]) {
      await expect(element).toHaveCSS("border-top-style", "solid");
    }
  });
}

test.describe("on a phone in landscape", () => {
  test.use({ ...PHONE, viewport: { width: 740, height: 360 } });
  const ABOVE_KEYBOARD = { width: 740, height: 150 };

  test("message field and last reply stay visible above the keyboard", async ({ page, server, visitor }) => {
    await page.goto(`${server.url}/demo`);
    await visitor.open();
    await page.setViewportSize(ABOVE_KEYBOARD);
    await page.locator("#body").fill("My sink leaks");
    await expect(page.locator("#body")).toBeInViewport({ ratio: 1 });
    await expect(page.locator("button.primary")).toBeInViewport({ ratio: 1 });
    await page.locator("#name").fill("Maria");
    await page.locator("#phone").fill("(415) 555-2671");
    await page.locator("button.primary").tap();
    await expect(page.locator(".who")).toContainText("Dana");
    server.chat.addAgentReply("Which floor?");
    await expect(page.getByText("Which floor?")).toBeInViewport({ ratio: 1 });
    await visitor.composer.fill("Third\nfloor\non\nthe\nleft\nside");
    await expect(visitor.composer).toBeInViewport({ ratio: 1 });
  });
});

test("widget can be used and closed at 400% zoom", async ({ page, server, visitor }) => {
  await page.setViewportSize({ width: 320, height: 200 });
  await page.goto(`${server.url}/demo`);
  await visitor.open();
  await expect(page.getByLabel("This is urgent")).toBeInViewport({ ratio: 1 });
  expect((await page.locator("#body").boundingBox())?.width).toBeGreaterThan(130);
  await page.getByRole("button", { name: "Minimize chat" }).click();
  await expect(visitor.panel).toBeHidden();
});

test("composer shrinks above the keyboard to show the sent message", async ({ page, server, visitor }) => {
  await page.setViewportSize({ width: 360, height: 330 });
  await page.goto(`${server.url}/demo`);
  await visitor.startChat();
  await visitor.send("Third floor");
  await expect(page.getByText("Third floor")).toBeInViewport({ ratio: 1 });
  expect((await page.locator(".box").boundingBox())?.height).toBeLessThan(60);
});

test("white brand color outlines Send and visitor bubbles", async ({ page, server, site, visitor }) => {
  server.appearance.colour = "#fff";
  site.addPage("/", pageWithWidget(server));
  await page.goto(site.url);
  await visitor.startChat();
  for (const selector of [".primary", ".visitor .bubble", ".avatar"]) {
    await expect(page.locator(selector)).toHaveCSS("box-shadow", /1px inset/);
  }
});

test("closed widget announces replies, and the button keeps its name", async ({ page, server, visitor }) => {
  const announcements = await recordAnnouncements(page);
  await page.goto(`${server.url}/demo`);
  await visitor.startChatAndWaitForAgent();
  await page.keyboard.press("Escape");
  await announcements();
  for (const count of [1, 2]) {
    server.chat.addAgentReply("Hello");
    server.chat.sendAgentTyping();
    await expect(visitor.button).toHaveAccessibleName(`Chat with us, ${count} new`);
    expect(await announcements()).toEqual([`Chat with us, ${count} new`]);
  }
  await page.evaluate("deskbell.update({ locale: 'de' })");
  await expect(visitor.button).toHaveAccessibleName("Mit uns chatten, 2 neu");
  await visitor.open();
  await expect(visitor.button).toHaveAccessibleName("Mit uns chatten");
});
