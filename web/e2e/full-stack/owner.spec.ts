/** Owner and agent workflows against real servers, in the admin panel and through SMS links. */

import type { BrowserContext, Page } from "@playwright/test";
import { assigneeSection, bubbles, replyBox, search } from "../admin/live-chat-helpers.ts";
import { Visitor } from "../widget-fixtures.ts";
import { expect, test } from "./harness.ts";
import {
  addRecipient,
  collectErrors,
  expectMobileFriendly,
  logIn,
  openIsolatedPage,
  PHONE,
  RECONNECT_TIMEOUT_MS,
  SMS_TIMEOUT_MS,
  sendReply,
  startChat,
  uniqueMarker,
  waitForSmsLink,
} from "./helpers.ts";

test("owner adds a recipient, gets a test text, and replies from the SMS link", {
  tag: ["@quick", "@services"],
}, async ({ page, browser, harness }) => {
  test.setTimeout(180_000);
  const errors = collectErrors(page);
  await logIn(page, harness);

  await page.getByRole("link", { name: "Notifications" }).first().click();
  const lastDigits = 100 + Math.floor(Math.random() * 9_900);
  await addRecipient(page, `Manager ${uniqueMarker()}`, `+1415 555 ${String(lastDigits).padStart(4, "0")}`);

  await page
    .getByRole("button", { name: /send test/i })
    .first()
    .click();
  await expect(page.getByText("Delivered at").first()).toBeVisible({ timeout: SMS_TIMEOUT_MS });

  const question = `${uniqueMarker()} The boiler is cold`;
  const [visitorContext, visitor] = await startChat(browser, harness, question);
  const link = await waitForSmsLink(harness, question.slice(0, 8));

  const [phoneContext, phone] = await openIsolatedPage(browser, PHONE);
  await phone.goto(link);
  await expect(phone.getByRole("heading", { name: "A customer is waiting" })).toBeVisible();
  await expectMobileFriendly(phone);
  await phone.getByRole("button", { name: "Open chat" }).click();
  await expect(phone.getByText(question)).toBeVisible();
  await expectMobileFriendly(phone);
  await expect(phone).toHaveURL(/\/r\/chat\//);
  expect((await phone.reload())?.request().method()).toBe("GET");
  await phone.getByRole("textbox").fill("I am there in an hour.");
  await phone.getByRole("button", { name: "Send", exact: true }).click();
  await expect(visitor.log).toContainText("I am there in an hour.");
  // Both sides update without a reload.
  await expect(phone.getByText("I am there in an hour.")).toBeVisible();
  await expect(phone.getByRole("textbox")).toHaveValue("");
  await visitor.composer.pressSequentially("The");
  await expect(phone.getByText("is typing…")).toBeVisible();
  await visitor.send("The side door is open.");
  await expect(phone.getByText("The side door is open.")).toBeInViewport();
  await expectMobileFriendly(phone);
  // The space left above an on-screen keyboard.
  await phone.setViewportSize({ width: 360, height: 400 });
  await expect(phone.getByRole("group", { name: "Quick replies" })).toBeHidden();
  for (const message of ["I am there in an hour.", "The side door is open."]) {
    await expect(phone.getByText(message)).toBeInViewport({ ratio: 1 });
  }
  await phone.setViewportSize(PHONE.viewport);
  await phone.getByLabel("More", { exact: true }).click();
  await phone.getByText("Spam?").click();
  await visitor.send("And the gate.");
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
  await page.getByRole("log").locator("summary").first().click();
  await expect(page.getByRole("log")).toContainText(/(?<!not )delivered/i, { timeout: SMS_TIMEOUT_MS });
  expect(errors).toEqual([]);
  await visitorContext.close();
  await phoneContext.close();
});

test("link page reply arrives once, even offline or without JavaScript", async ({ browser, harness }) => {
  const question = `${uniqueMarker()} No hot water`;
  const [visitorContext, visitor] = await startChat(browser, harness, question);
  const [phoneContext, phone] = await openIsolatedPage(browser, PHONE);
  await phone.goto(await waitForSmsLink(harness, question.slice(0, 8)));
  await phone.getByRole("button", { name: "Open chat" }).click();
  const field = phone.getByRole("textbox");
  await field.fill("Which boiler is it?");
  await phoneContext.setOffline(true);
  await phone.getByRole("button", { name: "Send", exact: true }).click();
  await expect(phone.getByText("Not sent")).toBeVisible();
  // Simulate the phone discarding the page and reloading it later.
  const url = phone.url();
  await phone.goto("about:blank");
  await phoneContext.setOffline(false);
  await phone.goto(url);
  await expect(visitor.page.locator(".bubble")).toHaveText([question, "Which boiler is it?"]);

  const storageState = await phoneContext.storageState();
  const [noScriptContext, noScriptPage] = await openIsolatedPage(browser, {
    ...PHONE,
    storageState,
    javaScriptEnabled: false,
  });
  await noScriptPage.goto(phone.url());
  await noScriptPage.getByRole("button", { name: "On my way" }).click();
  await expect(noScriptPage.getByRole("textbox")).toHaveValue("We're on our way.");
  await noScriptPage.getByRole("button", { name: "Send", exact: true }).click();
  await expect(noScriptPage.getByText("We're on our way.")).toBeInViewport();
  await expect(visitor.page.locator(".bubble")).toHaveCount(3);
  for (const context of [visitorContext, phoneContext, noScriptContext]) {
    await context.close();
  }
});

test("used link offers to text a new one", async ({ browser, harness }) => {
  const question = `${uniqueMarker()} The toilet runs`;
  const [visitorContext] = await startChat(browser, harness, question);
  const link = await waitForSmsLink(harness, question.slice(0, 8));
  const [oldContext, old] = await openIsolatedPage(browser, PHONE);
  await old.goto(link);
  await old.getByRole("button", { name: "Open chat" }).click();
  await expect(old.getByText(question)).toBeVisible();

  const [newContext, phone] = await openIsolatedPage(browser, PHONE);
  await phone.goto(link);
  await expect(phone.getByRole("heading", { name: "This link has already been used" })).toBeVisible();
  await expectMobileFriendly(phone);
  await phone.getByRole("button", { name: "Send me a new link" }).click();
  await expect(phone.getByRole("heading", { name: "A new link is on its way" })).toBeVisible();
  await expectMobileFriendly(phone);
  await phone.goto(await waitForSmsLink(harness, "New link to your chat"));
  await phone.getByRole("button", { name: "Open chat" }).click();
  await expect(phone.getByText(question)).toBeVisible();
  // Presence is only refreshed periodically.
  await expect(async () => {
    await phone.reload();
    await expect(phone.getByText("on the website")).toBeVisible({ timeout: 1_000 });
  }).toPass({ timeout: RECONNECT_TIMEOUT_MS });
  for (const context of [visitorContext, oldContext, newContext]) {
    await context.close();
  }
});

test("one phone can handle several customers' chats", async ({ browser, harness }) => {
  const questions = [`${uniqueMarker()} The tap drips`, `${uniqueMarker()} The oven is cold`];
  const [phoneContext, phone] = await openIsolatedPage(browser, PHONE);
  const links: string[] = [];
  for (const question of questions) {
    const [context] = await startChat(browser, harness, question);
    links.push(await waitForSmsLink(harness, question.slice(0, 8), harness.config.owner));
    await phone.goto(links.at(-1) ?? "");
    // After the first link, the phone is known, and links open by themselves.
    if (links.length === 1) {
      await phone.getByRole("button", { name: "Open chat" }).click();
    }
    await expect(phone.getByText(question)).toBeVisible();
    await context.close();
  }
  await phone.getByRole("link", { name: "All chats, 1 waiting" }).click();
  await expect(phone.getByRole("heading", { name: "2 customers waiting" })).toBeVisible();
  await expectMobileFriendly(phone);
  const list = await phoneContext.newPage();
  await list.goto(phone.url());
  await phone.getByRole("link", { name: questions[0] ?? "" }).click();
  await phone.getByRole("textbox").fill("See you at noon");
  await phone.getByRole("button", { name: "Send", exact: true }).click();
  await expect(phone.getByText("See you at noon")).toBeVisible();
  await expect(list.getByRole("heading", { name: "1 customer waiting" })).toBeVisible({
    timeout: RECONNECT_TIMEOUT_MS,
  });
  await phone.goto(links[1] ?? "");
  await expect(phone.getByText(questions[1] ?? "")).toBeVisible();
  await expect(phone.getByText("See you at noon")).toBeHidden();
  await phoneContext.close();
});

test("link page keeps an unsendable reply and explains the error", async ({ browser, harness }) => {
  const question = `${uniqueMarker()} No hot water`;
  const [visitorContext, visitor] = await startChat(browser, harness, question);
  const [phoneContext, phone] = await openIsolatedPage(browser, PHONE);
  await phone.goto(await waitForSmsLink(harness, question.slice(0, 8)));
  await phone.getByRole("button", { name: "Open chat" }).click();
  const field = phone.getByRole("textbox");
  await field.focus();
  await phone.keyboard.insertText(`${"long text ".repeat(450)}The end`);
  await phone.getByRole("button", { name: "Send", exact: true }).click();
  await expect(phone.getByText("can't be longer than 4,000 characters")).toBeVisible();
  await expect(field).toHaveValue(/The end$/);

  await field.fill("See you at five");
  const id = new URL(phone.url()).pathname.split("/").at(-1) ?? "";
  await (await harness.agent()).revokeLinks(id);
  await visitor.send("Are you there?");
  await expect(phone.getByText("You don't have access to this chat")).toBeVisible({ timeout: 10_000 });
  await expect(field).toHaveValue("See you at five");
  await expect(phone.getByText("Are you there?")).toBeHidden();
  await expect(phone.getByText(question)).toBeHidden();
  for (const context of [visitorContext, phoneContext]) {
    await context.close();
  }
});

test("link page sends each word once, and forgets a deleted chat", async ({ browser, harness }) => {
  const question = `${uniqueMarker()} No heat`;
  const [visitorContext, visitor] = await startChat(browser, harness, question);
  const [phoneContext, phone] = await openIsolatedPage(browser, PHONE);
  await phone.goto(await waitForSmsLink(harness, question.slice(0, 8)));
  await phone.getByRole("button", { name: "Open chat" }).click();
  const field = phone.getByRole("textbox");

  const { promise: networkRecovers, resolve: recover } = Promise.withResolvers<void>();
  await phone.route("**/reply", (route) => networkRecovers.then(() => route.continue()));
  await field.fill("On my way");
  await phone.getByRole("button", { name: "Send", exact: true }).click();
  await expect(phone.getByText("Sending…")).toBeVisible();
  await phone.keyboard.type("Is the dog in?");
  recover();
  await expect(visitor.log).toContainText("On my way");
  await expect(phone.getByText("Sending…")).toBeHidden();
  await expect(field).toHaveValue("Is the dog in?");

  await (await harness.agent()).deleteConversation(new URL(phone.url()).pathname.split("/").at(-1) ?? "");
  await expect(phone.getByText("This chat was deleted")).toBeVisible();
  await expect(phone.getByText(question)).toBeHidden();
  for (const context of [visitorContext, phoneContext]) {
    await context.close();
  }
});

test("two agents race to claim a chat, and a crash loses no messages", async ({ browser, harness }) => {
  test.setTimeout(240_000);
  const [firstContext, first] = await openIsolatedPage(browser);
  const [secondContext, second] = await openIsolatedPage(browser);
  const errors = [collectErrors(first), collectErrors(second)];
  const teammate = await harness.createTeammate(`Ada ${uniqueMarker()}`);
  await logIn(first, harness);
  await logIn(second, harness, teammate.email);
  const markers = [uniqueMarker(), uniqueMarker(), uniqueMarker()];
  const visitors = [];
  for (const prefix of markers) {
    visitors.push(await startChat(browser, harness, `${prefix} Hello`));
  }
  const [marker = ""] = markers;
  const [[, visitor]] = visitors as [[BrowserContext, Visitor]];

  for (const agent of [first, second]) {
    for (const prefix of markers) {
      await expect(agent.getByText(prefix).first()).toBeVisible();
    }
    await agent.getByText(marker).first().click();
    await expect(bubbles(agent)).toHaveText([`${marker} Hello`]);
  }
  // Both agents claim the chat. One wins, and the other sees who did.
  const findClaimButton = (agent: Page) => agent.getByRole("button", { name: "Claim chat" }).elementHandle();
  // Find both buttons before clicking, because the loser's button may disappear.
  const buttons = await Promise.all([findClaimButton(first), findClaimButton(second)]);
  await Promise.all(buttons.map((button) => button?.dispatchEvent("click")));
  const assignee = (agent: Page) => assigneeSection(agent).locator("bdi");
  for (const agent of [first, second]) {
    await expect(assignee(agent)).not.toHaveText("No one");
  }
  const firstWon = (await assignee(first).textContent()) === "You";
  await expect(assignee(first)).toHaveText(firstWon ? "You" : teammate.name);
  await expect(assignee(second)).toHaveText(firstWon ? /^(?!You$)/ : "You");

  await replyBox(first).pressSequentially("On my");
  await expect(visitor.page.locator("[class*=typing]").first()).toBeVisible();
  await sendReply(first, "On my way");
  await visitor.read("On my way");
  await expect(first.getByRole("log")).toContainText("Seen");
  await visitor.composer.pressSequentially("Than");
  await expect(first.getByText("Maria is typing…")).toBeVisible();

  const shared = second.url();
  await second
    .getByText(markers[1] ?? "")
    .first()
    .click();
  await replyBox(second).fill("Half a thought");
  const drafted = second.url();

  await harness.controlService("kill", "admin-api");
  await sendReply(first, "written without a server");
  await visitor.send("Thank you");
  await harness.controlService("start", "admin-api");
  await second.goto(drafted);
  await expect(replyBox(second), "the draft survives restarts and reloads").toHaveValue("Half a thought");
  await replyBox(second).fill("");
  await second.goto(shared);
  const all = [`${marker} Hello`, "On my way", "Thank you", "written without a server"];
  for (const agent of [first, second]) {
    await expect(bubbles(agent)).toHaveCount(all.length, { timeout: RECONNECT_TIMEOUT_MS });
    expect((await bubbles(agent).allTextContents()).sort()).toEqual([...all].sort());
  }
  await expect(visitor.page.locator(".bubble")).toHaveCount(all.length, { timeout: RECONNECT_TIMEOUT_MS });
  // Each agent replies to one of the remaining visitors.
  for (const [index, [, other]] of visitors.slice(1).entries()) {
    const prefix = markers[index + 1] ?? "";
    const agent = index % 2 === 0 ? second : first;
    await agent.getByText(prefix).first().click();
    await expect(bubbles(agent)).toHaveText([`${prefix} Hello`]);
    await sendReply(agent, `Hello ${prefix}`);
    await expect(other.log).toContainText(`Hello ${prefix}`);
  }
  expect(errors.flat()).toEqual([]);
  for (const [context] of visitors) {
    await context.close();
  }
  await firstContext.close();
  await secondContext.close();
});

test("reply is texted to a customer who left, who continues by text and on another phone", {
  tag: "@quick",
}, async ({ page, browser, harness }) => {
  test.setTimeout(120_000);
  await logIn(page, harness);
  await page.getByRole("link", { name: "Replies", exact: true }).click();
  await page
    .getByRole("navigation", { name: "Sections" })
    .getByRole("link", { name: "Offline replies" })
    .click();
  const settings = page.getByRole("region", { name: "Offline replies", exact: true });
  await settings.getByLabel("Terms of service URL").fill(`https://bright.example/terms-${uniqueMarker()}`);
  await settings.getByLabel("Privacy policy URL").fill("https://bright.example/privacy");
  await page.getByRole("button", { name: /^Save/ }).click();
  await expect
    .poll(async () => (await fetch(`${harness.config.chat}/api/v1/widget`)).json(), {
      timeout: SMS_TIMEOUT_MS,
    })
    .toMatchObject({ answers_by: ["text"] });

  const question = `${uniqueMarker()} My tap drips`;
  const reply = `${uniqueMarker()} At ten`;
  const [firstPhone, first] = await openIsolatedPage(browser, PHONE);
  await first.goto(`${harness.config.chat}/chat?from=van`);
  const visitor = new Visitor(first);
  await visitor.sendFirstMessage(question);
  await first.getByLabel("Text me about this request").check();
  await visitor.submitPhone("415 555 0010", "Boris");
  await expect(visitor.replyChannelHint).toContainText("we'll text you at (415) 555-0010");
  const { conversationId } = JSON.parse(
    (await first.evaluate(() => localStorage.getItem("deskbell:identity"))) ?? "{}",
  );
  await firstPhone.close();

  await page.goto(`${harness.config.admin}/inbox/${conversationId}`);
  await sendReply(page, reply);
  await expect(page.getByRole("log")).toContainText("We'll text them");
  await (await harness.agent()).sendNow(conversationId);
  await expect(page.getByRole("log")).toContainText("Delivered by text", { timeout: SMS_TIMEOUT_MS });

  const [otherPhone, other] = await openIsolatedPage(browser, PHONE);
  const errors = collectErrors(other);
  const text = (await harness.textMessages()).find((text) => text.includes(reply));
  await other.goto(/http\S+/.exec(text ?? "")?.[0] ?? "");
  await other.getByRole("button", { name: "Open chat" }).click();
  await expect(other.locator(".bubble")).toHaveText([question, reply]);
  await page.request.post(`${harness.config.twilio}/control/inbound`, {
    data: { from: "+14155550010", body: "Thank you" },
  });
  await expect(other.locator(".bubble")).toHaveText([question, reply, "Message from your phone"]);
  await expect(bubbles(page).last()).toContainText("Thank you");
  expect(errors).toEqual([]);
  await otherPhone.close();
});

test("calls are logged from the SMS link and the admin panel", async ({ page, browser, harness }) => {
  const marker = uniqueMarker();
  const [visitorContext] = await startChat(browser, harness, `${marker} Call me at (415) 555-0142`);
  const [phoneContext, phone] = await openIsolatedPage(browser, PHONE);
  const call = async (from: Page, outcome: string) => {
    // There's no dialer to open.
    await from.evaluate(() => addEventListener("click", (event) => event.preventDefault(), { once: true }));
    await from.locator("a[href^='tel:']", { hasText: "555-0142" }).first().click();
    await from.getByRole("button", { name: outcome }).click();
  };
  await phone.goto(await waitForSmsLink(harness, marker));
  await phone.getByRole("button", { name: "Open chat" }).click();
  await phone.waitForURL(/chat/);
  await call(phone, "No answer");
  await expect(phone.getByText("called and got no answer")).toBeVisible();
  await expectMobileFriendly(phone);

  await logIn(page, harness);
  await page.goto(phone.url().replace("/r/chat/", "/inbox/"));
  await call(page, "I spoke to them");
  for (const screen of [page, phone]) {
    await expect(screen.getByText("spoke to the customer")).toBeVisible();
  }
  await Promise.all([visitorContext.close(), phoneContext.close()]);
});
