import type { Page } from "@playwright/test";
import { LOCALES } from "../../widget/src/contract.ts";
import type { FakeServer } from "../fake/server.ts";
import { expect, test } from "../widget-fixtures.ts";

/** Opens a page whose script tag has these attributes. */
async function visit(page: Page, server: FakeServer, attributes: string, lang = "en"): Promise<void> {
  server.addPage(
    "/",
    `<!doctype html><html lang="${lang}"><title>Shop</title><body><h1>Shop</h1><script src="/widget.js" ${attributes} async></script>`,
  );
  await page.goto(server.url);
}

test("settings can be passed as attributes", async ({ page, server, visitor }) => {
  await visit(
    page,
    server,
    `data-colour="#ffd400" data-position="left" data-theme="dark" data-locale="fr" data-fallback-url="/contact"
     data-name="Maria" data-email="maria@example.com" data-phone="+33 6 12 34 56 78"`,
  );
  await visitor.open();
  await expect(page.locator(".avatar")).toHaveCSS("background-color", "rgb(255, 212, 0)");
  await expect(page.locator(".avatar")).toHaveCSS("color", "rgb(0, 0, 0)");
  await expect(page.locator(".panel")).toHaveCSS("background-color", "rgb(21, 27, 26)");
  expect((await visitor.button.boundingBox())?.x).toBe(20);
  await expect(page.locator("h3").first()).toHaveText("Comment pouvons-nous vous aider ?");
  await expect(page.locator("#name")).toHaveValue("Maria");
  await expect(page.locator("#phone")).toHaveValue("+33 6 12 34 56 78");
  await page.locator("form .link").click();
  await expect(page.locator("#email")).toHaveValue("maria@example.com");
});

test("settings can be updated while the widget is open", async ({ page, server, visitor }) => {
  await visit(page, server, "");
  await visitor.open();
  const { x } = (await visitor.button.boundingBox()) ?? { x: 0 };
  expect(x).toBe(1280 - 20 - 60);
  const call = (code: string) => page.evaluate(code);
  await call("deskbell.update({ colour: '#036' })");
  await expect(page.locator(".avatar")).toHaveCSS("background-color", "rgb(0, 51, 102)");
  await expect(page.locator(".avatar")).toHaveCSS("color", "rgb(255, 255, 255)");
  await call("deskbell.update({ position: 'left', theme: 'dark', locale: 'ar' })");
  await expect(page.locator(".panel")).toHaveCSS("background-color", "rgb(21, 27, 26)");
  await expect(page.locator(".panel")).toHaveCSS("direction", "rtl");
  expect((await visitor.button.boundingBox())?.x).toBe(20);
  await call("deskbell.update({ position: 'end' })");
  expect((await visitor.button.boundingBox())?.x).toBe(20);
  await call("deskbell.update({ position: 'right', theme: 'light' })");
  expect((await visitor.button.boundingBox())?.x).toBe(x);
  await expect(page.locator(".panel")).toHaveCSS("background-color", "rgb(255, 255, 255)");
});

test("invalid settings and calls are ignored", async ({ page, server, visitor }) => {
  const code = "javascript:void(window.hit = 1)";
  await page.clock.install();
  await visit(
    page,
    server,
    `data-colour="red;}" data-locale="tlh" data-fallback-url="${code}" data-position="up"`,
  );
  await visitor.open();
  await expect(page.locator(".avatar")).toHaveCSS("background-color", "rgb(11, 92, 138)");
  await expect(page.locator("h3").first()).toHaveText("How can we help?");
  await page.keyboard.press("Escape");
  await page.evaluate("deskbell.push(['toString']); deskbell.push(['nonsense', 1])");
  await visitor.startChat();
  await expect(page.locator(".meta").last()).toContainText("Sent");
  server.crash();
  await visitor.waitFor(page.locator(".notice", { hasText: "No connection" }));
  for (const link of await page.locator("deskbell-chat a:visible").all()) {
    await expect(link).not.toHaveAttribute("href", /script/);
  }
});

test("custom greeting renders as plain text", async ({ page, server, visitor }) => {
  server.chat.info = { ...server.chat.info, greeting: "Moin! <b>Leaks</b> first, talk later." };
  await visit(page, server, "");
  await visitor.open();
  await expect(page.locator(".hello")).toHaveText("Moin! <b>Leaks</b> first, talk later.");
});

test("identify() after load prefills the form", async ({ page, server, visitor }) => {
  await visit(page, server, "");
  await expect(visitor.button).toBeVisible();
  const maria = { name: "Maria", phone: "+1 415 555 2671", email: "maria@example.com" };
  await page.evaluate(`deskbell.identify(${JSON.stringify(maria)}); deskbell.open()`);
  await page.locator("#body").fill("Hello");
  await page.locator("button.primary").click();
  await expect.poll(() => server.chat.started).toMatchObject(maria);
});

test("NUL characters are stripped from pasted text", async ({ page, server, visitor }) => {
  await visit(page, server, "");
  await expect(visitor.button).toBeVisible();
  await page.evaluate("deskbell.identify({ name: 'Maria', phone: '+1 415 555 2671' }); deskbell.open()");
  await page.locator("#body").evaluate((field: HTMLTextAreaElement) => field.setRangeText("Hel\0lo"));
  await page.locator("button.primary").click();
  await expect.poll(() => server.chat.started).toMatchObject({ body: "Hello" });
});

test("hidden widget stays disconnected until shown", async ({ page, server, visitor }) => {
  await visit(page, server, "");
  await visitor.startChatAndWaitForAgent();
  await page.evaluate("deskbell.hide()");
  await expect(visitor.button).toBeHidden();
  await expect.poll(() => server.chat.connections).toBe(0);
  server.chat.addAgentReply("meanwhile");
  await page.evaluate("deskbell.show()");
  await expect(page.locator(".bubble")).toHaveCount(2);

  let sockets = 0;
  page.on("websocket", () => {
    sockets += 1;
  });
  await page.addInitScript('(window.deskbell ||= []).push(["hide"])');
  await page.reload();
  await expect(page.locator("deskbell-chat .at > [data-theme]")).toBeAttached();
  expect(sockets).toBe(0);
  await page.evaluate("deskbell.show()");
  await expect.poll(() => server.chat.connections).toBe(1);
});

test("strings missing from a locale file fall back to English", async ({ page, server, visitor }) => {
  const body = 'export const words = { hello: "Moin" }';
  await page.route("**/widget/words-de-*", (route) =>
    route.fulfill({ body, contentType: "text/javascript" }),
  );
  await visit(page, server, "", "en");
  await visitor.open();
  await page.evaluate("deskbell.update({ locale: 'de' })");
  await expect(page.locator("h3").first()).toHaveText("Moin");
  await page.keyboard.press("Escape");
  await visitor.startChatAndWaitForAgent();
  await expect(visitor.composer).toHaveAttribute("placeholder", "Write a message…");
  await page.evaluate("deskbell.update({ theme: 'dark' })");
  await expect(visitor.composer).toBeFocused();
});

for (const locale of LOCALES) {
  test(`button and chat are localized in ${locale}`, async ({ page, server, visitor }) => {
    await visit(page, server, "", `${locale}-XX`);
    await visitor.startChatAndWaitForAgent();
    await expect(visitor.panel).toHaveCSS("direction", locale === "ar" ? "rtl" : "ltr");
    await expect(page.locator("deskbell-chat .at")).toHaveAttribute("lang", locale);
    await expect(page.locator(".panel")).not.toContainText("undefined");
    expect(server.chat.started).toMatchObject({ locale });
    const english = locale === "en";
    const placeholder = await visitor.composer.getAttribute("placeholder");
    expect(placeholder === "Write a message…").toBe(english);
    expect((await visitor.button.getAttribute("aria-label")) === "Chat with us").toBe(english);
  });
}
