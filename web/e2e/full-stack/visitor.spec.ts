import type { Page } from "@playwright/test";
import { XSS_PAYLOADS } from "../xss-payloads.ts";
import { expect, test } from "./harness.ts";
import { RECONNECT_TIMEOUT_MS, uniqueMarker } from "./helpers.ts";

const SMS_TIMEOUT_MS = 20_000;

async function conversationId(page: Page): Promise<string> {
  const identity = await page.evaluate(() => localStorage.getItem("deskbell:identity"));
  return (JSON.parse(identity ?? "{}") as { conversationId: string }).conversationId;
}

test.beforeEach(async ({ page, harness }) => {
  await page.goto(`${harness.config.chat}/demo`);
});

test("first message triggers an SMS, and the reply appears in the widget", { tag: "@quick" }, async ({
  page,
  harness,
  visitor,
}) => {
  const question = `${uniqueMarker()} My sink is leaking`;
  await visitor.startChatWithPhone(question);
  await expect(page.locator(".meta").last()).toContainText("Sent");
  await expect
    .poll(
      async () => (await harness.textMessages()).filter((text) => text.includes(question.slice(0, 8))).length,
      {
        timeout: SMS_TIMEOUT_MS,
      },
    )
    .toBeGreaterThan(0);

  const agent = await harness.agent();
  await agent.reply(await conversationId(page), "We are on our way.");
  await expect(visitor.log).toContainText("We are on our way.");
  await visitor.send("Thank you!");
  await expect(page.locator(".bubble")).toHaveText([question, "We are on our way.", "Thank you!"]);
});

test("server restart doesn't lose or duplicate messages", async ({ page, harness, visitor }) => {
  test.setTimeout(120_000);
  await visitor.startChatWithPhone(`${uniqueMarker()} first`);
  await expect(page.locator(".meta").last()).toContainText("Sent");
  await harness.controlService("kill", "chat-api");
  await visitor.send("second");
  await visitor.send("third");
  await harness.controlService("start", "chat-api");
  await expect(page.locator(".meta").last()).toContainText("Sent", { timeout: RECONNECT_TIMEOUT_MS });
  const agent = await harness.agent();
  await agent.reply(await conversationId(page), "fourth");
  await expect(page.locator(".bubble")).toHaveText([/first/, "second", "third", "fourth"], {
    timeout: RECONNECT_TIMEOUT_MS,
  });
  await visitor.reload();
  await expect(page.locator(".bubble")).toHaveText([/first/, "second", "third", "fourth"]);
});

test("loader from a previous release still opens the chat", async ({ page, harness, visitor }) => {
  await page.route("**/widget.js", async (route) => {
    const response = await route.fetch();
    const loader = (await response.text()).replace(/-[0-9a-f]{8}\.js/, "-0123456789ab.js");
    expect(loader).toContain("-0123456789ab.js");
    await route.fulfill({ response, body: loader });
  });
  await page.goto(`${harness.config.chat}/demo`);
  await visitor.startChatWithPhone(`${uniqueMarker()} from an old page`);
  await expect(page.locator(".meta").last()).toContainText("Sent");
});

test("two tabs and a reload see the same conversation", async ({ page, context, harness, visitor }) => {
  await visitor.startChatWithPhone(`${uniqueMarker()} from the first tab`);
  await expect(page.locator(".meta").last()).toContainText("Sent");
  const other = await context.newPage();
  await other.goto(`${harness.config.chat}/demo`);
  await other.locator("deskbell-chat .at > button").click();
  await other.locator(".composer textarea").fill("from the second tab");
  await other.keyboard.press("Enter");
  for (const tab of [page, other]) {
    await expect(tab.locator(".bubble")).toHaveText([/from the first tab/, "from the second tab"]);
  }
});

test("typing indicators and read receipts work in both directions", async ({ page, harness, visitor }) => {
  await visitor.startChatWithPhone(`${uniqueMarker()} hello?`);
  await expect(page.locator(".meta").last()).toContainText("Sent");
  const agent = await harness.agent();
  const id = await conversationId(page);
  const connection = await agent.follow(id);
  await visitor.composer.fill("It is the kit");
  await expect
    .poll(() => connection.frames)
    .toContainEqual(expect.objectContaining({ type: "typing", author: "visitor", conversation_id: id }));
  connection.send({ type: "typing" });
  await expect(page.locator(".typing")).toBeVisible();
  connection.send({ type: "seen", seq: 1 });
  await expect(page.locator(".meta").last()).toContainText("Seen");
  await agent.reply(id, "On our way");
  await visitor.read("On our way");
  await expect(page.locator(".typing")).toBeHidden();
  await expect
    .poll(() => connection.frames)
    .toContainEqual(expect.objectContaining({ type: "seen", author: "visitor", seq: 2 }));
  connection.close();
});

test("markup in the name, message, and URL stays plain text", async ({ page, harness, visitor }) => {
  const [name = "", ...others] = XSS_PAYLOADS;
  const query = encodeURIComponent(XSS_PAYLOADS.join(""));
  await page.goto(`${harness.config.chat}/demo?q='${query}<script>#${query}`);
  await visitor.open();
  await visitor.sendFirstMessage(name);
  await visitor.submitPhone("(415) 555-2671", name);
  await expect(page.locator(".meta").last()).toContainText("Sent");
  const agent = await harness.agent();
  const id = await conversationId(page);
  for (const payload of others) {
    await agent.reply(id, payload);
  }
  await visitor.send(XSS_PAYLOADS.join("\n"));
  const all = [...XSS_PAYLOADS, XSS_PAYLOADS.join("\n")];
  await expect(page.locator(".bubble")).toHaveCount(all.length);
  await visitor.reload();
  await expect(page.locator(".bubble")).toHaveCount(all.length);
  expect(await visitor.bubbles()).toEqual(all);
  expect(await page.evaluate("'hit' in window")).toBe(false);
  const stored = await agent.getConversation(id);
  expect(stored).toMatchObject({ name, messages: all });
  expect(stored.page_url).toMatch(/^http:[^<>"'` ]+$/);
});
