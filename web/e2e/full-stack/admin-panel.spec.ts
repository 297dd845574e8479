/** The admin panel against real servers: assignment, search, widget appearance, and offline startup. */
import { assignTo, noteButton, search } from "../admin/live-chat-helpers.ts";
import { translate } from "../fake-translator.ts";
import { expect, test } from "./harness.ts";
import {
  collectErrors,
  expectMobileFriendly,
  logIn,
  openIsolatedPage,
  PHONE,
  startChat,
  uniqueMarker,
  waitForSmsLink,
} from "./helpers.ts";

test("chat is found by its note, assigned, and answered from a translated page on a flaky network", async ({
  page,
  browser,
  harness,
}) => {
  const marker = uniqueMarker();
  const question = `${uniqueMarker()} No hot water`;
  const [visitorContext, visitor] = await startChat(browser, harness, question);
  await logIn(page, harness, (await harness.createTeammate(`Office ${marker}`)).email);
  await page.getByRole("link", { name: question }).click();
  await noteButton(page).click();
  await page.keyboard.type(`José ${marker} knows the house\n`);
  await expect(page.getByRole("log")).toContainText("knows the house");
  await search(page, `jose ${marker}`);
  const row = page.getByRole("link", { name: `Note: José ${marker} knows` });
  await expect(row.locator("mark")).toHaveText(`José ${marker}`);

  await assignTo(page, "Will be texted");
  const [phoneContext, phone] = await openIsolatedPage(browser, PHONE);
  const errors = collectErrors(phone);
  await phone.goto(await waitForSmsLink(harness, `assigned it to you. "${question.slice(0, 8)}`));
  await phone.getByRole("button", { name: "Open chat" }).click();
  await expect(phone.getByText("assigned to you")).toBeVisible();
  await phone.getByLabel("More").click();
  await expect(phone.getByRole("button", { name: "Close chat" })).toBeHidden();
  await phone.getByText("Close without replying?").click();
  await expect(phone.getByRole("button", { name: "Close chat" })).toBeInViewport();
  await expectMobileFriendly(phone);
  await phone.getByLabel("More").click();

  await translate(phone);
  // Fail only the request: the phone still appears online and its socket stays open.
  await phone.route("**/reply", (route) => route.abort());
  await phone.getByRole("textbox").fill("See you at five");
  await phone.getByRole("button", { name: /^»?Send$/ }).click();
  await expect(phone.getByText("Not sent")).toBeVisible();
  await phone.unroute("**/reply");
  await expect(visitor.page.locator(".bubble")).toHaveText([question, "See you at five"]);
  await expect(phone.getByText("»See you at five")).toBeVisible();
  await expect(row.locator("mark"), "the search result survives chat updates").toBeVisible();
  expect(errors).toEqual([]);
  for (const context of [visitorContext, phoneContext]) {
    await context.close();
  }
});

test("landing page links to the demo and admin panel, and widget position changes reach the website", async ({
  page,
  browser,
  harness,
  visitor,
}) => {
  await page.goto(harness.config.chat);
  await expectMobileFriendly(page);
  await expect(page.getByRole("link", { name: "Open the admin panel" })).toHaveAttribute(
    "href",
    `${harness.config.admin}/`,
  );
  await page.getByRole("link", { name: "Open the demo website" }).click();
  await expect(visitor.button).toBeVisible();
  expect((await page.request.get(`${harness.config.chat}/deskbell-react.tgz`)).status()).toBe(200);

  const [context, panel] = await openIsolatedPage(browser);
  await logIn(panel, harness);
  await panel.getByRole("link", { name: "Chat widget" }).first().click();
  for (const [corner, x] of [
    ["Left", 20],
    ["Automatic", 1200],
  ] as const) {
    await panel.getByRole("radio", { name: corner }).check();
    await panel.getByRole("button", { name: /^Save/ }).click();
    // Adding a route disables the browser cache.
    await page.route("**/widget.js", (route) => route.continue());
    await expect(async () => {
      await page.reload();
      expect((await visitor.button.boundingBox())?.x).toBe(x);
    }).toPass();
  }
  await context.close();
});

test("admin panel opens offline and recovers on reconnect", async ({ page, context, harness }) => {
  await logIn(page, harness);
  await expect
    .poll(() => page.evaluate(async () => (await navigator.serviceWorker.getRegistration())?.active?.state))
    .toBe("activated");
  await harness.controlService("kill", "admin-api");
  await context.setOffline(true);
  try {
    await page.goto(`${harness.config.admin}/inbox?view=mine`);
    await expect(page.getByRole("heading", { name: "Can't connect to the server" })).toBeVisible();
  } finally {
    await context.setOffline(false);
    await harness.controlService("start", "admin-api");
  }
  await expect(page.getByRole("heading", { name: "Live Chat" })).toBeVisible();
});
