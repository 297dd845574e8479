/** Owner and agent workflows against real servers, in the admin panel and through SMS links. */

import type { BrowserContext, Page } from "@playwright/test";
import { Visitor } from "../fixtures.ts";
import { keeperOf, search } from "../panel/live-chat.ts";
import {
  answer,
  bubbles,
  complaintsOf,
  expectFitForAPhone,
  linkIn,
  logIn,
  PHONE,
  person,
  RETURN_TIMEOUT_MS,
  SMS_TIMEOUT_MS,
  says,
  sign,
  writes,
} from "./people.ts";
import { expect, test } from "./stage.ts";

test("owner adds a recipient, gets a test text, and replies from the SMS link", {
  tag: ["@quick", "@services"],
}, async ({ page, browser, stage }) => {
  test.setTimeout(180_000);
  const complaints = complaintsOf(page);
  await logIn(page, stage);

  await page.getByRole("link", { name: "Notifications" }).first().click();
  await page.getByRole("button", { name: "Add a phone number" }).click();
  const dialog = page.getByRole("dialog");
  const manager = `Manager ${sign()}`;
  await dialog.getByLabel("Name").fill(manager);
  const line = 100 + Math.floor(Math.random() * 9_900);
  await dialog.getByLabel("Mobile number").fill(`+1415 555 ${String(line).padStart(4, "0")}`);
  await dialog.getByLabel("This is their number").check();
  await dialog.getByRole("button", { name: "Add" }).click();
  await expect(page.getByRole("list", { name: "Recipients" })).toContainText(manager);

  await page
    .getByRole("button", { name: /send test/i })
    .first()
    .click();
  await expect(page.getByText("Delivered at").first()).toBeVisible({ timeout: SMS_TIMEOUT_MS });

  const question = `${sign()} The boiler is cold`;
  const [visitorsContext, visitor] = await writes(browser, stage, question);
  const link = await linkIn(stage, question.slice(0, 8));

  const [phonesContext, phone] = await person(browser, PHONE);
  await phone.goto(link);
  await expect(phone.getByRole("heading", { name: "A customer is waiting" })).toBeVisible();
  await expectFitForAPhone(phone);
  await phone.getByRole("button", { name: "Open chat" }).click();
  await expect(phone.getByText(question)).toBeVisible();
  await expectFitForAPhone(phone);
  await phone.getByRole("textbox").fill("I am there in an hour.");
  await phone.getByRole("button", { name: "Send", exact: true }).click();
  await expect(visitor.log).toContainText("I am there in an hour.");
  // Both sides update without a reload.
  await expect(phone.getByText("I am there in an hour.")).toBeVisible();
  await expect(phone.getByRole("textbox")).toHaveValue("");
  await visitor.composer.pressSequentially("The");
  await expect(phone.getByText("is typing…")).toBeVisible();
  await visitor.say("The side door is open.");
  await expect(phone.getByText("The side door is open.")).toBeInViewport();
  await expectFitForAPhone(phone);
  // The space left above an on-screen keyboard.
  await phone.setViewportSize({ width: 360, height: 400 });
  await expect(phone.getByRole("group", { name: "Quick replies" })).toBeHidden();
  for (const said of ["I am there in an hour.", "The side door is open."])
    await expect(phone.getByText(said)).toBeInViewport({ ratio: 1 });
  await phone.setViewportSize(PHONE.viewport);
  await phone.getByLabel("More", { exact: true }).click();
  await phone.getByText("Spam?").click();
  await visitor.say("And the gate.");
  await expect(phone.getByText("And the gate.")).toBeAttached();
  await expect(phone.getByRole("button", { name: "Block chat" })).toBeInViewport();
  await phone.getByRole("textbox").click();
  await expect(phone.getByText("Spam?")).toBeHidden();

  await page.getByRole("link", { name: "Live Chat" }).first().click();
  await search(page, question.slice(0, 8));
  await page
    .getByRole("navigation", { name: /chats$/ })
    .getByRole("link")
    .first()
    .click();
  await expect(bubbles(page)).toHaveText([
    question,
    "I am there in an hour.",
    "The side door is open.",
    "And the gate.",
  ]);
  await expect(page.getByRole("log")).toContainText(/(?<!not )delivered/i, { timeout: SMS_TIMEOUT_MS });
  expect(complaints).toEqual([]);
  await visitorsContext.close();
  await phonesContext.close();
});

test("link page reply arrives once, even if written offline or without JavaScript", async ({
  browser,
  stage,
}) => {
  const question = `${sign()} No hot water`;
  const [visitorsContext, visitor] = await writes(browser, stage, question);
  const [phonesContext, phone] = await person(browser, PHONE);
  await phone.goto(await linkIn(stage, question.slice(0, 8)));
  await phone.getByRole("button", { name: "Open chat" }).click();
  const field = phone.getByRole("textbox");
  await field.fill("Which boiler is it?");
  await phonesContext.setOffline(true);
  await phone.getByRole("button", { name: "Send", exact: true }).click();
  await expect(phone.getByText("Not sent")).toBeVisible();
  // Simulate the phone discarding the page and reloading it later.
  const address = phone.url();
  await phone.goto("about:blank");
  await phonesContext.setOffline(false);
  await phone.goto(address);
  await expect(visitor.page.locator(".bubble")).toHaveText([question, "Which boiler is it?"]);

  const storageState = await phonesContext.storageState();
  const [plainContext, plain] = await person(browser, { ...PHONE, storageState, javaScriptEnabled: false });
  await plain.goto(phone.url());
  await plain.getByRole("button", { name: "On my way" }).click();
  await expect(plain.getByRole("textbox")).toHaveValue("We're on our way.");
  await plain.getByRole("button", { name: "Send", exact: true }).click();
  await expect(plain.getByText("We're on our way.")).toBeInViewport();
  await expect(visitor.page.locator(".bubble")).toHaveCount(3);
  for (const context of [visitorsContext, phonesContext, plainContext]) await context.close();
});

test("used link offers to text a new one", async ({ browser, stage }) => {
  const question = `${sign()} The toilet runs`;
  const [visitorsContext] = await writes(browser, stage, question);
  const link = await linkIn(stage, question.slice(0, 8));
  const [oldContext, old] = await person(browser, PHONE);
  await old.goto(link);
  await old.getByRole("button", { name: "Open chat" }).click();
  await expect(old.getByText(question)).toBeVisible();

  const [newContext, phone] = await person(browser, PHONE);
  await phone.goto(link);
  await expect(phone.getByRole("heading", { name: "This link has already been used" })).toBeVisible();
  await expectFitForAPhone(phone);
  await phone.getByRole("button", { name: "Send me a new link" }).click();
  await expect(phone.getByRole("heading", { name: "A new link is on its way" })).toBeVisible();
  await expectFitForAPhone(phone);
  await phone.goto(await linkIn(stage, "New link to your chat"));
  await phone.getByRole("button", { name: "Open chat" }).click();
  await expect(phone.getByText(question)).toBeVisible();
  // Presence is only refreshed periodically.
  await expect(async () => {
    await phone.reload();
    await expect(phone.getByText("on the website")).toBeVisible({ timeout: 1_000 });
  }).toPass({ timeout: RETURN_TIMEOUT_MS });
  for (const context of [visitorsContext, oldContext, newContext]) await context.close();
});

test("one phone can handle several customers' chats", async ({ browser, stage }) => {
  const questions = [`${sign()} The tap drips`, `${sign()} The oven is cold`];
  const [phonesContext, phone] = await person(browser, PHONE);
  const links: string[] = [];
  for (const question of questions) {
    const [context] = await writes(browser, stage, question);
    links.push(await linkIn(stage, question.slice(0, 8)));
    await phone.goto(links.at(-1) ?? "");
    await phone.getByRole("button", { name: "Open chat" }).click();
    await expect(phone.getByText(question)).toBeVisible();
    await context.close();
  }
  await phone.getByRole("link", { name: "All chats, 1 waiting" }).click();
  await expect(phone.getByRole("heading", { name: "2 customers waiting" })).toBeVisible();
  await expectFitForAPhone(phone);
  const list = await phonesContext.newPage();
  await list.goto(phone.url());
  await phone.getByRole("link", { name: questions[0] ?? "" }).click();
  await phone.getByRole("textbox").fill("I come at noon");
  await phone.getByRole("button", { name: "Send", exact: true }).click();
  await expect(phone.getByText("I come at noon")).toBeVisible();
  await expect(list.getByRole("heading", { name: "1 customer waiting" })).toBeVisible({
    timeout: RETURN_TIMEOUT_MS,
  });
  await phone.goto(links[1] ?? "");
  await expect(phone.getByText(questions[1] ?? "")).toBeVisible();
  await expect(phone.getByText("I come at noon")).toBeHidden();
  await phonesContext.close();
});

test("link page keeps an unsendable reply and explains the error", async ({ browser, stage }) => {
  const question = `${sign()} No hot water`;
  const [visitorsContext, visitor] = await writes(browser, stage, question);
  const [phonesContext, phone] = await person(browser, PHONE);
  await phone.goto(await linkIn(stage, question.slice(0, 8)));
  await phone.getByRole("button", { name: "Open chat" }).click();
  const field = phone.getByRole("textbox");
  await field.focus();
  await phone.keyboard.insertText(`${"long text ".repeat(450)}The end`);
  await phone.getByRole("button", { name: "Send", exact: true }).click();
  await expect(phone.getByText("can't be longer than 4,000 characters")).toBeVisible();
  await expect(field).toHaveValue(/The end$/);

  await field.fill("I come at five");
  const id = new URL(phone.url()).pathname.split("/").at(-1) ?? "";
  await (await stage.agent()).withdrawLinks(id);
  await visitor.say("Are you there?");
  await expect(phone.getByText("You don't have access to this chat")).toBeVisible({ timeout: 10_000 });
  await expect(field).toHaveValue("I come at five");
  await expect(phone.getByText("Are you there?")).toBeHidden();
  for (const context of [visitorsContext, phonesContext]) await context.close();
});

test("two agents race to claim one of three chats, and a server crash loses no messages", async ({
  browser,
  stage,
}) => {
  test.setTimeout(240_000);
  const [firstContext, first] = await person(browser);
  const [secondContext, second] = await person(browser);
  const complaints = [complaintsOf(first), complaintsOf(second)];
  const colleague = await stage.colleague(`Ada ${sign()}`);
  await logIn(first, stage);
  await logIn(second, stage, colleague.email);
  const signs = [sign(), sign(), sign()];
  const visitors = [];
  for (const one of signs) visitors.push(await writes(browser, stage, `${one} Hello`));
  const [mark = ""] = signs;
  const [[, visitor]] = visitors as [[BrowserContext, Visitor]];

  for (const agent of [first, second]) {
    for (const one of signs) await expect(agent.getByText(one).first()).toBeVisible();
    await agent.getByText(mark).first().click();
    await expect(bubbles(agent)).toHaveText([`${mark} Hello`]);
  }
  // Both agents claim the chat. One wins, and the other sees who did.
  const take = (agent: Page) => agent.getByRole("button", { name: "Claim chat" }).elementHandle();
  // Find both buttons before clicking, because the loser's button may disappear.
  const buttons = await Promise.all([take(first), take(second)]);
  await Promise.all(buttons.map((button) => button?.dispatchEvent("click")));
  const keeper = (agent: Page) => keeperOf(agent).locator("bdi");
  for (const agent of [first, second]) await expect(keeper(agent)).not.toHaveText("No one");
  const isFirsts = (await keeper(first).textContent()) === "You";
  await expect(keeper(first)).toHaveText(isFirsts ? "You" : colleague.name);
  await expect(keeper(second)).toHaveText(isFirsts ? /^(?!You$)/ : "You");

  await answer(first).pressSequentially("On my");
  await expect(visitor.page.locator("[class*=typing]").first()).toBeVisible();
  await says(first, "On my way");
  await expect(visitor.log).toContainText("On my way");
  await expect(first.getByRole("log")).toContainText("Seen");
  await visitor.composer.pressSequentially("Than");
  await expect(first.getByText("Maria is typing…")).toBeVisible();

  const shared = second.url();
  await second
    .getByText(signs[1] ?? "")
    .first()
    .click();
  await answer(second).fill("Half a thought");
  const drafted = second.url();

  await stage.tell("kill", "admin-api");
  await says(first, "written without a server");
  await visitor.say("Thank you");
  await stage.tell("start", "admin-api");
  await second.goto(drafted);
  await expect(answer(second), "a draft outlives servers and pages").toHaveValue("Half a thought");
  await answer(second).fill("");
  await second.goto(shared);
  const all = [`${mark} Hello`, "On my way", "Thank you", "written without a server"];
  for (const agent of [first, second]) {
    await expect(bubbles(agent)).toHaveCount(all.length, { timeout: RETURN_TIMEOUT_MS });
    expect((await bubbles(agent).allTextContents()).sort()).toEqual([...all].sort());
  }
  await expect(visitor.page.locator(".bubble")).toHaveCount(all.length, { timeout: RETURN_TIMEOUT_MS });
  // Each agent replies to one of the remaining visitors.
  for (const [index, [, other]] of visitors.slice(1).entries()) {
    const one = signs[index + 1] ?? "";
    const agent = index % 2 === 0 ? second : first;
    await agent.getByText(one).first().click();
    await expect(bubbles(agent)).toHaveText([`${one} Hello`]);
    await says(agent, `Hello ${one}`);
    await expect(other.log).toContainText(`Hello ${one}`);
  }
  expect(complaints.flat()).toEqual([]);
  for (const [context] of visitors) await context.close();
  await firstContext.close();
  await secondContext.close();
});

test("reply is texted to a customer who left, who continues by text and on another phone", {
  tag: "@quick",
}, async ({ page, browser, stage }) => {
  test.setTimeout(120_000);
  await logIn(page, stage);
  await page.getByRole("link", { name: "Replies", exact: true }).click();
  await page
    .getByRole("navigation", { name: "Sections" })
    .getByRole("link", { name: "Offline replies" })
    .click();
  const settings = page.getByRole("region", { name: "Offline replies", exact: true });
  await settings.getByLabel("Terms of service URL").fill(`https://bright.example/terms-${sign()}`);
  await settings.getByLabel("Privacy policy URL").fill("https://bright.example/privacy");
  await page.getByRole("button", { name: /^Save/ }).click();
  await expect
    .poll(async () => (await fetch(`${stage.scene.chat}/api/v1/widget`)).json(), { timeout: SMS_TIMEOUT_MS })
    .toMatchObject({ answers_by: ["text"] });

  const [question, reply] = [`${sign()} My tap drips`, `${sign()} At ten`];
  const [firstPhone, first] = await person(browser, PHONE);
  await first.goto(`${stage.scene.chat}/chat?from=van`);
  const visitor = new Visitor(first);
  await visitor.writeFirst(question);
  await visitor.leaveNumber("415 555 0010", "Boris");
  await expect(visitor.promise).toContainText("we'll text you at (415) 555-0010");
  const { conversationId } = JSON.parse(
    (await first.evaluate(() => localStorage.getItem("deskbell:identity"))) ?? "{}",
  );
  await firstPhone.close();

  await page.goto(`${stage.scene.admin}/inbox/${conversationId}`);
  await says(page, reply);
  await expect(page.getByRole("log")).toContainText("We'll text them");
  await (await stage.agent()).sendNow(conversationId);
  await expect(page.getByRole("log")).toContainText("Delivered by text", { timeout: SMS_TIMEOUT_MS });

  const [otherPhone, other] = await person(browser, PHONE);
  const complaints = complaintsOf(other);
  const text = (await stage.textMessages()).find((text) => text.includes(reply));
  await other.goto(/http\S+/.exec(text ?? "")?.[0] ?? "");
  await other.getByRole("button", { name: "Open chat" }).click();
  await expect(other.locator(".bubble")).toHaveText([question, reply]);
  await page.request.post(`${stage.scene.twilio}/control/inbound`, {
    data: { from: "+14155550010", body: "Thank you" },
  });
  await expect(other.locator(".bubble")).toHaveText([question, reply, "You replied by text"]);
  await expect(bubbles(page).last()).toContainText("Thank you");
  expect(complaints).toEqual([]);
  await otherPhone.close();
});
