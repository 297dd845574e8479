/** Visitor workflows against real servers, including the resulting SMS. */
import { randomUUID } from "node:crypto";
import type { Page } from "@playwright/test";
import { PAYLOADS } from "../payloads.ts";
import { expect, test } from "./stage.ts";

const SMS_TIMEOUT_MS = 20_000;
const RETURN_TIMEOUT_MS = 40_000;

async function conversationId(page: Page): Promise<string> {
  const identity = await page.evaluate(() => localStorage.getItem("deskbell:identity"));
  return (JSON.parse(identity ?? "{}") as { conversationId: string }).conversationId;
}

/** Identifies a message. Put it first, because SMS previews are truncated. */
const sign = () => randomUUID().slice(0, 8);

test.beforeEach(async ({ page, stage }) => {
  await page.goto(`${stage.scene.chat}/demo`);
});

test("first message triggers an SMS, and the reply appears in the widget", { tag: "@quick" }, async ({
  page,
  stage,
  visitor,
}) => {
  const question = `${sign()} My sink is leaking`;
  await visitor.ask(question);
  await expect(page.locator(".meta").last()).toContainText("Sent");
  await expect
    .poll(
      async () => (await stage.textMessages()).filter((text) => text.includes(question.slice(0, 8))).length,
      {
        timeout: SMS_TIMEOUT_MS,
      },
    )
    .toBeGreaterThan(0);

  const agent = await stage.agent();
  await agent.say(await conversationId(page), "We are on our way.");
  await expect(visitor.log).toContainText("We are on our way.");
  await visitor.say("Thank you!");
  await expect(page.locator(".bubble")).toHaveText([question, "We are on our way.", "Thank you!"]);
});

test("server restart doesn't lose or duplicate messages", async ({ page, stage, visitor }) => {
  test.setTimeout(120_000);
  await visitor.ask(`${sign()} first`);
  await expect(page.locator(".meta").last()).toContainText("Sent");
  await stage.tell("kill", "chat-api");
  await visitor.say("second");
  await visitor.say("third");
  await stage.tell("start", "chat-api");
  await expect(page.locator(".meta").last()).toContainText("Sent", { timeout: RETURN_TIMEOUT_MS });
  const agent = await stage.agent();
  await agent.say(await conversationId(page), "fourth");
  await expect(page.locator(".bubble")).toHaveText([/first/, "second", "third", "fourth"], {
    timeout: RETURN_TIMEOUT_MS,
  });
  await visitor.reload();
  await expect(page.locator(".bubble")).toHaveText([/first/, "second", "third", "fourth"]);
});

test("loader from a previous release still opens the chat", async ({ page, stage, visitor }) => {
  await page.route("**/widget.js", async (route) => {
    const answer = await route.fetch();
    const loader = (await answer.text()).replace(/-[0-9a-f]{8}\.js/, "-0123456789ab.js");
    expect(loader).toContain("-0123456789ab.js");
    await route.fulfill({ response: answer, body: loader });
  });
  await page.goto(`${stage.scene.chat}/demo`);
  await visitor.ask(`${sign()} from an old page`);
  await expect(page.locator(".meta").last()).toContainText("Sent");
});

test("two tabs and a reload see the same conversation", async ({ page, context, stage, visitor }) => {
  await visitor.ask(`${sign()} from the first tab`);
  await expect(page.locator(".meta").last()).toContainText("Sent");
  const other = await context.newPage();
  await other.goto(`${stage.scene.chat}/demo`);
  await other.locator("deskbell-chat .at > button").click();
  await other.locator(".composer textarea").fill("from the second tab");
  await other.keyboard.press("Enter");
  for (const tab of [page, other]) {
    await expect(tab.locator(".bubble")).toHaveText([/from the first tab/, "from the second tab"]);
  }
});

test("typing indicators and read receipts work in both directions", async ({ page, stage, visitor }) => {
  await visitor.ask(`${sign()} hello?`);
  await expect(page.locator(".meta").last()).toContainText("Sent");
  const agent = await stage.agent();
  const id = await conversationId(page);
  const screen = await agent.follow(id);
  await visitor.composer.fill("It is the kit");
  await expect
    .poll(() => screen.frames)
    .toContainEqual(expect.objectContaining({ type: "typing", author: "visitor", conversation_id: id }));
  screen.send({ type: "typing" });
  await expect(page.locator(".typing")).toBeVisible();
  screen.send({ type: "seen", seq: 1 });
  await expect(page.locator(".meta").last()).toContainText("Seen");
  await agent.say(id, "On our way");
  await expect(visitor.log).toContainText("On our way");
  await expect(page.locator(".typing")).toBeHidden();
  await expect
    .poll(() => screen.frames)
    .toContainEqual(expect.objectContaining({ type: "seen", author: "visitor", seq: 2 }));
  screen.close();
});

test("markup in the name, message, and URL is stored and shown as plain text", async ({
  page,
  stage,
  visitor,
}) => {
  const [name = "", ...others] = PAYLOADS;
  const query = encodeURIComponent(PAYLOADS.join(""));
  await page.goto(`${stage.scene.chat}/demo?q='${query}<script>#${query}`);
  await visitor.open();
  await visitor.writeFirst(name);
  await visitor.leaveNumber("(415) 555-2671", name);
  await expect(page.locator(".meta").last()).toContainText("Sent");
  const agent = await stage.agent();
  const id = await conversationId(page);
  for (const payload of others) await agent.say(id, payload);
  await visitor.say(PAYLOADS.join("\n"));
  const all = [...PAYLOADS, PAYLOADS.join("\n")];
  await expect(page.locator(".bubble")).toHaveCount(all.length);
  await visitor.reload();
  await expect(page.locator(".bubble")).toHaveCount(all.length);
  expect(await visitor.bubbles()).toEqual(all);
  expect(await page.evaluate("'hit' in window")).toBe(false);
  const told = await agent.read(id);
  expect(told).toMatchObject({ name, messages: all });
  expect(told.page_url).toMatch(/^http:[^<>"'` ]+$/);
});
