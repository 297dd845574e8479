/** The standalone `/chat` page, and chat links in texts and emails. */
import { randomUUID } from "node:crypto";
import { expectAccessible } from "../accessibility.ts";
import { clickButton } from "../buttons.ts";
import type { FakeServer } from "../fake/server.ts";
import { expect, test } from "../widget-fixtures.ts";

const MESSAGES = ["My sink is leaking", "Tomorrow at ten"] as const;

/** Seeds an answered chat from another device and returns its link. */
function createChatLink({ chat, url, linkToken }: FakeServer): string {
  chat.start({ visitor_token: "key", client_message_id: randomUUID(), body: MESSAGES[0] });
  chat.changeContact({ phone: "(415) 555-2671", agrees_to_texts: true });
  chat.addAgentReply(MESSAGES[1]);
  return `${url}/c/${linkToken}`;
}

test.use({ viewport: { width: 360, height: 720 } });
test.beforeEach(({ server }) => {
  Object.assign(server.chat.info, { contact_first: false, answers_by: ["text"] });
});

test("page shows an always-open widget and records the source URL", { tag: "@quick" }, async ({
  page,
  server,
  visitor,
}) => {
  const consoleMessages: string[] = [];
  page.on("console", (message) => consoleMessages.push(message.text()));
  await page.goto(`${server.url}/chat?from=van`);
  await visitor.sendFirstMessage();
  await page.keyboard.press("Escape");
  await expect(page.getByText("Thanks. We got your message.")).toBeVisible();
  await expect(visitor.button).toBeHidden();
  await expect(page.getByLabel("Minimize chat")).toHaveCount(0);
  expect(server.chat.started?.page_url).toBe(`${server.url}/chat?from=van`);
  expect(consoleMessages).toEqual([]);
  expect(await visitor.panel.boundingBox()).toEqual({ x: 0, y: 0, width: 360, height: 720 });
  await page.setViewportSize({ width: 1280, height: 800 });
  await expect.poll(() => visitor.panel.boundingBox()).toEqual({ x: 300, y: 0, width: 680, height: 800 });
  await expectAccessible(page);
});

for (const file of ["*.js", "widget.js", "window-*"]) {
  test(`page shows a call link if ${file} fails to load`, async ({ page, server }) => {
    await page.route(`**/${file}`, (route) => route.abort());
    await page.goto(`${server.url}/chat`);
    await expect(page.getByRole("link")).toHaveAttribute("href", "tel:+14155550100");
  });
}

test("link ignores trailing punctuation and makes no API calls before the tap", async ({ page, server }) => {
  server.linkLocale = "de-AT";
  await page.goto(`${createChatLink(server)}).%E2%80%9D`, { waitUntil: "networkidle" });
  await expect(page.getByText("New reply from Harbor Plumbing")).toBeVisible();
  expect(server.requests.join()).not.toContain("/api/");
  await clickButton(page, "Open chat");
  await expect(page.locator(".bubble")).toHaveText(MESSAGES);
  await expect(page).toHaveURL(`${server.url}/chat`);
  await page.reload();
  await expect(page.locator(".bubble")).toHaveText(MESSAGES);
  await clickButton(page, "Chat beenden");
  await clickButton(page, "Entfernen");
  await expect(page.locator("#body")).toBeVisible();
  expect(await page.evaluate(() => localStorage.length)).toBe(0);
});

test("link opens the chat when storage is blocked", async ({ page, server, visitor }) => {
  await page.addInitScript(
    `Object.defineProperty(window, "localStorage", { get() { throw new Error("blocked") } })`,
  );
  await page.goto(createChatLink(server));
  await clickButton(page, "Open chat");
  await visitor.send("Fine");
  await expect.poll(() => server.chat.log.map(({ body }) => body)).toEqual([...MESSAGES, "Fine"]);
});

test("drafts and outboxes don't leak into a linked chat", async ({ page, context, server, visitor }) => {
  await context.route("**/conversations", (route) => route.abort());
  await page.goto(`${server.url}/chat`);
  await visitor.sendFirstMessage("Unsent");
  await visitor.composer.fill("A draft");
  const other = await context.newPage();
  await other.goto(createChatLink(server));
  await clickButton(other, "Open chat");
  for (const tab of [other, page]) {
    await expect(tab.locator(".bubble")).toHaveText(MESSAGES);
    await expect(tab.locator(".composer textarea")).toHaveValue("");
  }
  expect(server.chat.log).toHaveLength(2);
});

test("reopening a link to the same chat keeps the draft", async ({ page, server, visitor }) => {
  const link = createChatLink(server);
  await page.goto(link);
  await clickButton(page, "Open chat");
  await visitor.composer.fill("A draft");
  await page.goto(link);
  await clickButton(page, "Open chat");
  await expect(visitor.composer).toHaveValue("A draft");
});

test("failed link can be retried, and an invalid link offers a new chat", async ({ page, server }) => {
  server.rejections.push({ status: 503, body: { code: "storage_unavailable" } });
  await page.goto(`${server.url}/c/Ab3`);
  await clickButton(page, "Open chat");
  await expect(page.getByRole("alert")).toContainText("Please try again");
  await clickButton(page, "Open chat");
  await expect(page.getByText("This link isn't valid.")).toBeVisible();
  await clickButton(page, "Start a new chat");
  await expect(page.locator("#body")).toBeFocused();
  await expect(page).toHaveURL(`${server.url}/chat`);
});

for (const [reason, label] of Object.entries({ not_theirs: "This isn't my chat", stopped: "Stop texts" })) {
  test(`"${label}" requires confirmation`, async ({ page, server }) => {
    await page.goto(createChatLink(server));
    await clickButton(page, label);
    await clickButton(page, "Back");
    await page.getByRole("button", { name: label }).dblclick();
    await expectAccessible(page);
    expect(server.revocations).toEqual([]);
    await clickButton(page, "Yes, stop texts");
    await expect(page.getByText(/You won't get any more texts from us\.$/)).toBeFocused();
    expect(server.revocations).toEqual([reason]);
  });
}

for (const [reason, label] of Object.entries({ not_theirs: "This isn't my chat", stopped: "Stop emails" })) {
  test(`"${label}" uses email wording for an emailed link`, async ({ page, server }) => {
    await page.goto(`${createChatLink(server)}?by=mail).`);
    await clickButton(page, label);
    await expect(page.locator("#step")).not.toContainText(/text|number/);
    await clickButton(page, "Yes, stop emails");
    await expect(page.getByText(/You won't get any more emails from us\.$/)).toBeFocused();
    expect(server.revocations).toEqual([reason]);
  });
}

for (const [locale, colorScheme] of [
  ["de", "light"],
  ["ar", "dark"],
] as const) {
  test(`no axe violations in any state in ${locale}, ${colorScheme}`, async ({ page, server, visitor }) => {
    server.chatPage.locale = locale;
    server.chat.info.text_terms = { terms_url: `${server.url}/terms`, privacy_url: `${server.url}/privacy` };
    await page.emulateMedia({ colorScheme });
    await page.goto(createChatLink(server));
    await expectAccessible(page);
    await page.getByRole("button").first().click();
    await expect(visitor.replyChannelHint).toContainText("(415) 555-2671");
    await expect(page.locator(".bubble")).toHaveText(MESSAGES);
    await page.locator(".reach button").click();
    await expect(page.locator("#phone")).toHaveValue("(415) 555-2671");
    await expect(page.locator("#phone")).toBeInViewport();
    await expectAccessible(page);
  });
}

test("tab doesn't restore a chat another tab is clearing", async ({ page, context, server, visitor }) => {
  await context.route("**/conversations", (route) => route.abort());
  await page.goto(`${server.url}/chat`);
  await visitor.sendFirstMessage("Unsent");
  await page.evaluate(async () => {
    dispatchEvent(new StorageEvent("storage", { key: "deskbell:visitor" }));
    await new Promise((resolve) => {
      new BroadcastChannel("deskbell").onmessage = resolve;
      new BroadcastChannel("deskbell").postMessage(0);
    });
    await new Promise(requestAnimationFrame);
  });
  expect(await visitor.bubbles()).toEqual([]);
});

for (const blockSockets of [false, true]) {
  test(`reply from a link joins its expired chat, ${blockSockets ? "over HTTP" : "over a socket"}`, async ({
    page,
    server,
    visitor,
  }) => {
    await page.goto(createChatLink(server));
    Object.assign(server.chat, { isExpired: true, blockSockets });
    await clickButton(page, "Open chat");
    await expect(page.locator(".bubble")).toHaveText(MESSAGES);
    await page.reload();
    await expect(page.locator(".bubble")).toHaveText(MESSAGES);

    await visitor.send("Go ahead with it");
    await expect
      .poll(() => server.chat.log.map(({ body }) => body))
      .toEqual([...MESSAGES, "Go ahead with it"]);
  });
}

test("saving the contact form on the link page keeps consent, but only for that number", async ({
  page,
  server,
  visitor,
}) => {
  const text_terms = { terms_url: `${server.url}/terms`, privacy_url: `${server.url}/privacy` };
  Object.assign(server.chat.info, { sms_consent_required: true, sms_opt_in_only: true, text_terms });
  await page.goto(createChatLink(server));
  await clickButton(page, "Open chat");
  const checkbox = page.getByLabel("Text me about this request");

  await clickButton(page, "Change");
  await expect(checkbox).toBeChecked();
  await visitor.submitPhone();
  await expect.poll(() => server.chat.contactChanges.at(-1)).toEqual({ name: "Maria" });
  await expect(visitor.replyChannelHint).toContainText("we'll text you");

  await clickButton(page, "Change");
  const phone = visitor.contactForm.locator("#phone");
  await phone.fill("4155552671");
  await expect(checkbox, "it's the same number").toBeChecked();
  await checkbox.uncheck();
  await phone.fill("415555267");
  await phone.fill("4155552671");
  await expect(checkbox, "typing doesn't override their choice").not.toBeChecked();
  await clickButton(page, "Cancel");

  await clickButton(page, "Change");
  await phone.fill("(415) 555-2600");
  await expect(checkbox).not.toBeChecked();
  await clickButton(page, "Save");
  await expect(page.getByRole("form", { name: "(415) 555-2600" }), "texts are offered again").toBeVisible();
});

test("page whose link has expired says so, keeps unsent words, and shows the phone number", async ({
  page,
  server,
  visitor,
}) => {
  server.chat.info.emergency_phone = { text: "(415) 555-0100", uri: "tel:+14155550100" };
  await page.goto(createChatLink(server));
  await clickButton(page, "Open chat");
  await expect(page.getByText(MESSAGES[1])).toBeVisible();
  await visitor.composer.fill("Is it still under warranty?");

  server.chat.closeSockets(4401);

  await expect(page.getByText("This link has expired or was revoked.")).toBeVisible();
  await expect(page.getByText(MESSAGES[1])).toBeHidden();
  await expect(page.locator("#body")).toHaveValue("Is it still under warranty?");
  await expect(page.getByRole("link")).toHaveAttribute("href", "tel:+14155550100");
  await expectAccessible(page);
});
