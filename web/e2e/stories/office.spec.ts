/** The admin panel against real servers: assignment, search, widget appearance, and offline startup. */
import { giveTo, noteButton, search } from "../panel/live-chat.ts";
import { translate } from "../translate.ts";
import { complaintsOf, expectFitForAPhone, linkIn, logIn, PHONE, person, sign, writes } from "./people.ts";
import { expect, test } from "./stage.ts";

test("chat is found by its note, assigned, and answered from a translated page on a flaky network", async ({
  page,
  browser,
  stage,
}) => {
  const [mark, question] = [sign(), `${sign()} No hot water`];
  const [visitorsContext, visitor] = await writes(browser, stage, question);
  await logIn(page, stage, (await stage.colleague(`Office ${mark}`)).email);
  await page.getByRole("link", { name: question }).click();
  await noteButton(page).click();
  await page.keyboard.type(`José ${mark} knows the house\n`);
  await expect(page.getByRole("log")).toContainText("knows the house");
  await search(page, `jose ${mark}`);
  const row = page.getByRole("link", { name: `Note: José ${mark} knows` });
  await expect(row.locator("mark")).toHaveText(`José ${mark}`);

  await giveTo(page, "Will be texted");
  const [phonesContext, phone] = await person(browser, PHONE);
  const complaints = complaintsOf(phone);
  await phone.goto(await linkIn(stage, `assigned it to you. "${question.slice(0, 8)}`));
  await phone.getByRole("button", { name: "Open chat" }).click();
  await expect(phone.getByText("assigned to you")).toBeVisible();
  await phone.getByLabel("More").click();
  await expect(phone.getByRole("button", { name: "Close chat" })).toBeHidden();
  await phone.getByText("Close without replying?").click();
  await expect(phone.getByRole("button", { name: "Close chat" })).toBeInViewport();
  await expectFitForAPhone(phone);
  await phone.getByLabel("More").click();

  await translate(phone);
  // Fail only the request: the phone still appears online and its socket stays open.
  await phone.route("**/reply", (route) => route.abort());
  await phone.getByRole("textbox").fill("I come at five");
  await phone.getByRole("button", { name: /^»?Send$/ }).click();
  await expect(phone.getByText("Not sent")).toBeVisible();
  await phone.unroute("**/reply");
  await expect(visitor.page.locator(".bubble")).toHaveText([question, "I come at five"]);
  await expect(phone.getByText("»I come at five")).toBeVisible();
  await expect(row.locator("mark"), "the hit stays while the chat changes").toBeVisible();
  expect(complaints).toEqual([]);
  for (const context of [visitorsContext, phonesContext]) await context.close();
});

test("landing page links to the demo and admin panel, and widget position changes reach the website", async ({
  page,
  browser,
  stage,
  visitor,
}) => {
  await page.goto(stage.scene.chat);
  await expectFitForAPhone(page);
  await expect(page.getByRole("link", { name: "Open the admin panel" })).toHaveAttribute(
    "href",
    `${stage.scene.admin}/`,
  );
  await page.getByRole("link", { name: "Open the demo website" }).click();
  await expect(visitor.button).toBeVisible();
  expect((await page.request.get(`${stage.scene.chat}/deskbell-react.tgz`)).status()).toBe(200);

  const [context, panel] = await person(browser);
  await logIn(panel, stage);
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

test("admin panel opens offline and recovers on reconnect", async ({ page, context, stage }) => {
  await logIn(page, stage);
  await expect
    .poll(() => page.evaluate(async () => (await navigator.serviceWorker.getRegistration())?.active?.state))
    .toBe("activated");
  await stage.tell("kill", "admin-api");
  await context.setOffline(true);
  try {
    await page.goto(`${stage.scene.admin}/inbox?view=mine`);
    await expect(page.getByRole("heading", { name: "Can't connect to the server" })).toBeVisible();
  } finally {
    await context.setOffline(false);
    await stage.tell("start", "admin-api");
  }
  await expect(page.getByRole("heading", { name: "Live Chat" })).toBeVisible();
});
