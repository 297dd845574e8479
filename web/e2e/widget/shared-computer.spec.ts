/** People who share a browser (at home, a library, a front desk) must not see each other's chats. */
import type { Page } from "@playwright/test";
import { expect, test } from "../widget-fixtures.ts";

const call = (page: Page, code: string) => page.evaluate(`deskbell.${code}`);

const storageKeys = (page: Page) =>
  page.evaluate(() => Object.keys(localStorage).filter((name) => name.startsWith("deskbell:")));

test("ending the chat clears all local data", { tag: "@quick" }, async ({ page, server, visitor }) => {
  await page.goto(`${server.url}/demo`);
  await visitor.startChat("My code is 4711");
  await visitor.composer.fill("and the key is");
  const end = page.getByRole("button", { name: "End chat" });
  const confirmButton = page.getByRole("button", { name: "Remove", exact: true });
  await end.dblclick();
  await expect(confirmButton, "an accidental tap doesn't end the chat").toBeHidden();
  await expect(visitor.composer).toBeVisible();
  await end.click();
  await confirmButton.click();
  for (const field of ["#name", "#phone", "#body"]) {
    await expect(page.locator(field)).toHaveValue("");
  }
  expect(await storageKeys(page)).toEqual([]);
  await visitor.reload();
  await expect(page.locator("#body")).toHaveValue("");
  expect(
    server.chat.log.map(({ body }) => body),
    "the server keeps the chat",
  ).toEqual(["My code is 4711"]);
});

test("reset() clears every tab, even before the widget loads", async ({ page, server, visitor, context }) => {
  await page.goto(`${server.url}/demo`);
  await visitor.startChat();
  const other = await context.newPage();
  await other.goto(`${server.url}/demo`);
  await other.locator("deskbell-chat .at > button").click();
  await expect(other.locator(".bubble")).toHaveCount(1);
  await call(page, "reset()");
  await expect(page.locator("#name")).toHaveValue("");
  await expect(other.locator("#name")).toHaveValue("");
  expect(await storageKeys(page)).toEqual([]);

  await page.locator("#body").fill("half a secret");
  await page.route("**/widget/window-*", (route) => route.abort());
  await page.addInitScript('(window.deskbell ||= []).push(["reset"])');
  await page.reload();
  await expect(visitor.button).toBeVisible();
  expect(await storageKeys(page)).toEqual([]);
});

test("identifying a different visitor starts a new chat", async ({ page, server, visitor }) => {
  await page.goto(`${server.url}/demo`);
  await expect(visitor.button).toBeVisible();
  await call(page, "identify({ name: 'Ann Miller', phone: '415 555 0001' })");
  await visitor.startChat("From Ann", false, "Mum");
  const expectBubbles = (count: number) => expect(page.locator(".bubble")).toHaveCount(count);

  await visitor.reload();
  await expectBubbles(1);
  await call(page, "identify({ name: 'Ann Miller', phone: '+1 415-555-0001' })");
  await expectBubbles(1);
  await call(page, "identify({ name: 'Ben', phone: '415 555 0002' })");
  await expectBubbles(0);
  await expect(page.locator("#name")).toHaveValue("Ben");
  await expect(page.locator("#phone")).toHaveValue("415 555 0002");
  await visitor.reload();
  await expect(page.locator("#name")).toHaveValue("");
});

test("guest is matched on any contact detail they typed", async ({ page, server, visitor }) => {
  await page.goto(`${server.url}/demo`);
  await visitor.startChat("From José", false, "José");
  for (const same of [
    "{ name: 'Jose Miller', phone: '415 555 0001' }",
    "{ email: 'jose@example.com', phone: null, name: 7 }",
    "{ email: 'jose@example.com', name: 'J. M.' }",
    "{}",
    "null",
  ]) {
    await call(page, `identify(${same})`);
    await expect(page.locator(".bubble"), same).toHaveCount(1);
  }
  await call(page, "identify({ name: 'Tom Miller', email: 'mjose@example.com' })");
  await expect(page.locator(".bubble")).toHaveCount(0);
  await page.locator("#name").fill("Ann");
  await page.locator("#email").fill("ann@example.com");
  await page.locator("#body").fill("From Ann");
  await call(page, "identify({ name: 'Ben' })");
  await expect(page.locator("#name")).toHaveValue("Ben");
  for (const field of ["#phone", "#body"]) {
    await expect(page.locator(field)).toHaveValue("");
  }
});

test("unsent messages go out before the next visitor's chat starts", async ({ page, server, visitor }) => {
  await page.clock.install();
  await page.goto(`${server.url}/demo`);
  await call(page, "identify({ email: 'ann@example.com' })");
  await visitor.open();
  await page.locator("#body").fill("From Ann");
  await page.locator("#name").fill("Ann");
  server.down = true;
  await page.locator("button.primary").click();
  await expect(page.locator(".bubble")).toHaveCount(1);
  await call(page, "identify({ email: 'ben@example.com' })");
  await expect(page.locator(".bubble"), "the next customer can't see it").toHaveCount(0);
  await page.locator("#body").pressSequentially("From Ben");
  await page.locator("#name").fill("Ben");
  await page.locator("button.primary").click();
  const originalStore = server.chat.store.bind(server.chat);
  const stored: string[] = [];
  server.chat.store = (clientId, body) => {
    stored.push(body);
    // The next visitor gets a new conversation and token.
    if (body === "From Ann") {
      server.chat.token = null;
    }
    return originalStore(clientId, body);
  };
  server.down = false;
  await visitor.waitFor(page.locator(".bubble", { hasText: "From Ben" }));
  await expect.poll(() => stored).toEqual(["From Ann", "From Ben"]);
});

test("late reset in a background tab keeps the next chat", async ({ page, server, visitor, context }) => {
  await page.goto(`${server.url}/demo`);
  await visitor.startChat("From Ann");
  const backgroundTab = await context.newPage();
  // Delay the storage event, as phones do for background tabs.
  await backgroundTab.addInitScript(`addEventListener("storage", (event) => {
    if (!event.isTrusted || event.key !== "deskbell:visitor" || event.newValue) return;
    event.stopImmediatePropagation();
    window.wake = () => dispatchEvent(new StorageEvent("storage", { key: event.key, newValue: null }));
  })`);
  await backgroundTab.goto(`${server.url}/demo`);
  await backgroundTab.locator("deskbell-chat .at > button").click();
  await expect(backgroundTab.locator(".bubble")).toHaveCount(1);
  await call(page, "reset()");
  server.chat.log = [];
  server.chat.token = null;
  await page.locator("#name").fill("Ben");
  await page.locator("#phone").fill("(415) 555-0002");
  await page.locator("#body").fill("From Ben");
  await page.locator("button.primary").click();
  await expect(page.locator(".bubble")).toHaveText(["From Ben"]);
  await backgroundTab.evaluate("wake()");
  await expect(backgroundTab.locator(".bubble")).toHaveText(["From Ben"]);
  await visitor.reload();
  await expect(page.locator(".bubble")).toHaveText(["From Ben"]);
});

test("response arriving after reset() doesn't restore the old chat", async ({ page, server, visitor }) => {
  await page.goto(`${server.url}/demo`);
  await visitor.open();
  await expect(page.locator("[name=urgent]")).toBeVisible();
  const { promise, resolve: respond } = Promise.withResolvers<void>();
  server.gate = promise;
  await page.locator("#body").fill("From Ann");
  await page.locator("#name").fill("Ann");
  await page.locator("#phone").fill("(415) 555-2671");
  await page.locator("button.primary").click();
  await expect(page.locator(".bubble")).toHaveCount(1);
  const response = page.waitForResponse("**/api/v1/conversations");
  await call(page, "reset()");
  await expect(page.locator("#name")).toHaveValue("");
  respond();
  await (await response).finished();
  await call(page, "update({ theme: 'dark' })");
  await expect(page.locator(".panel")).toHaveCSS("background-color", "rgb(21, 27, 26)");
  await expect(page.locator(".bubble")).toHaveCount(0);
  expect(await storageKeys(page)).toEqual([]);
});
