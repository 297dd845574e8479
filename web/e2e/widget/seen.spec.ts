/** A reply that's seen isn't texted, so it counts as seen only if someone is there. */
import type { Page } from "@playwright/test";
import type { FakeServer } from "../fake/server.ts";
import { expect, test, type Visitor } from "../widget-fixtures.ts";

const hasSeenReply = ({ chat }: FakeServer) => chat.received.some(({ type }) => type === "seen");

async function reply(page: Page, server: FakeServer): Promise<void> {
  server.chat.addAgentReply("On my way");
  await expect(page.getByText("On my way")).toBeVisible();
}

async function expectSeenOnlyAfterInput(page: Page, server: FakeServer, visitor: Visitor): Promise<void> {
  // Frames arrive in order, so a read receipt would come before this one. A scripted edit isn't activity.
  await visitor.composer.evaluate((field: HTMLTextAreaElement) => {
    field.value = "x";
    field.dispatchEvent(new InputEvent("input"));
  });
  await expect.poll(() => server.chat.received.at(-1)?.type).toBe("typing");
  expect(hasSeenReply(server)).toBe(false);

  await page.keyboard.press("Shift");
  await expect.poll(() => hasSeenReply(server)).toBe(true);
}

test.beforeEach(async ({ page, server }) => {
  Object.assign(server.chat.info, { contact_first: false, answers_by: ["text"] });
  await page.goto(`${server.url}/demo`);
});

test("reply on a computer is seen only after input that follows it", async ({ page, server, visitor }) => {
  await visitor.startChatWithPhone("My pipe burst");
  await expect(visitor.replyChannelHint).toContainText("we'll text you");
  await reply(page, server);

  await expectSeenOnlyAfterInput(page, server, visitor);
});

test("opening the chat on the next page shows the reply, so it's seen", async ({ page, server, visitor }) => {
  await visitor.startChatWithPhone("My pipe burst");
  await expect(visitor.replyChannelHint).toContainText("we'll text you");
  await page.getByLabel("Minimize chat").click();
  server.chat.addAgentReply("On my way");

  await page.reload();
  await visitor.open();
  await expect.poll(() => hasSeenReply(server)).toBe(true);
});

test("that holds with no number on record, because the team may have added one since", async ({
  page,
  server,
  visitor,
}) => {
  await visitor.open();
  await visitor.sendFirstMessage();
  await page.getByRole("button", { name: "I'll wait here" }).click();
  await expect(visitor.replyChannelHint).toHaveText("We'll reply here.");

  await reply(page, server);
  await expectSeenOnlyAfterInput(page, server, visitor);
});

test.describe("on a touch screen", () => {
  test.use({ hasTouch: true, isMobile: true });

  test("a visible page counts as active", async ({ page, server, visitor }) => {
    await visitor.startChatWithPhone("My pipe burst");
    await expect(visitor.replyChannelHint).toContainText("we'll text you");

    await reply(page, server);
    await expect.poll(() => hasSeenReply(server)).toBe(true);
  });
});
