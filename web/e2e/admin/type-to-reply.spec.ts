/** Typing in Live Chat goes to the reply field unless the user activates shortcuts. */

import type { FakeDb } from "../fake/admin/db.ts";
import { translate } from "../fake-translator.ts";
import { chatPane, expect, expectAccessible, test } from "./fixtures.ts";
import { assigneeSection, chatRow, noteButton, replyBox } from "./live-chat-helpers.ts";
import { seedChats } from "./sample-data.ts";

const SENTENCE = "Yes, we are there at three";
const chatStates = (db: FakeDb) =>
  [...db.conversations.values()].map(({ status, assignee }) => [status, assignee?.name]);

test("typing after a row or log click starts a reply, even while loading", async ({ page, server, db }) => {
  const { tom } = seedChats(db);
  const before = chatStates(db);
  await page.goto(`${server.url}/inbox`);
  await chatRow(page, "Maria Keller").click();
  await expect(replyBox(page)).toBeFocused();
  await page.keyboard.type(SENTENCE);
  await page.getByRole("log").click({ position: { x: 5, y: 5 } });
  await page.keyboard.type(" sharp");
  await expect(replyBox(page)).toHaveValue(`${SENTENCE} sharp`);

  const { promise: released, resolve: release } = Promise.withResolvers<void>();
  await page.route(`**/conversations/${tom}`, (route) => released.then(() => route.continue()));
  await chatRow(page, "Tom Baker").click();
  await page.keyboard.type("just a");
  release();
  await expect(replyBox(page)).toHaveValue("just a");
  await page.keyboard.type(" moment");
  await expect(replyBox(page)).toHaveValue("just a moment");
  await expect(chatPane(page).locator("h1")).toHaveText("Tom Baker");
  expect(chatStates(db)).toEqual(before);
});

test("after Escape, one letter is a shortcut but a word is a reply", async ({ page, server, db }) => {
  const { jonas } = seedChats(db);
  const before = chatStates(db);
  await page.clock.install();
  await page.goto(`${server.url}/inbox/${jonas}`);
  await expect(replyBox(page)).toBeFocused();
  await page.clock.pauseAt(Date.now() + 60_000);
  for (const text of ["every day", "thanks", "3 pm", "Hello"]) {
    await replyBox(page).fill("");
    await page.keyboard.press("Escape");
    await page.keyboard.type(text);
    await page.clock.runFor(1_000);
    await expect(replyBox(page)).toHaveValue(text);
  }
  expect(chatStates(db)).toEqual(before);
  await page.clock.resume();
  await page.keyboard.press("Escape");
  await page.keyboard.press("e");
  await expect.poll(() => db.find(jonas).status).toBe("closed");
});

test("automatically opened chat ignores typing until selected", async ({ page, server, db }) => {
  const { jonas, maria } = seedChats(db);
  await page.goto(`${server.url}/inbox/${jonas}`);
  await expect(chatRow(page, "Maria Keller")).toBeVisible();
  await chatPane(page).getByRole("button", { name: "Close", exact: true }).click();
  await expect(chatPane(page).locator("h1")).toHaveText("Maria Keller");
  await page.keyboard.type("r 1\n", { delay: 450 });
  await page.keyboard.type("right, Jonas: your door code is 4711\n");
  await expect(replyBox(page)).toHaveAttribute("placeholder", "Click to reply to Maria Keller");
  await expect(replyBox(page)).toHaveValue("");
  await chatRow(page, "Maria Keller").click();
  await page.keyboard.type("We come\n");
  await expect.poll(() => db.messagesOf(maria).slice(1)).toMatchObject([{ body: "We come" }]);
});

test("typing with a menu open doesn't select an item", async ({ page, server, db }) => {
  const { maria } = seedChats(db);
  await page.goto(`${server.url}/inbox/${maria}`);
  for (const text of ["no problem at all", "Luis will come", " at five"]) {
    await replyBox(page).fill("");
    await page.getByRole("button", { name: "More", exact: true }).click();
    await page.getByRole("menuitem", { name: "No reply needed" }).hover();
    await page.keyboard.type(text);
    await expect(replyBox(page)).toHaveValue(text);
    await expect(page.getByRole("menu")).toBeHidden();
    await expect(replyBox(page)).toBeFocused();
  }
  expect(db.find(maria)).toMatchObject({ status: "waiting", assignee: null });
});

test("note draft stays a note, and typing in an unloaded chat is kept", async ({ page, server, db }) => {
  const { tom } = seedChats(db);
  await page.route(`**/conversations/${tom}`, () => {});
  await page.goto(`${server.url}/inbox`);
  await chatRow(page, "Maria Keller").click();
  await noteButton(page).click();
  await page.keyboard.type("difficult,");
  await chatRow(page, "Tom Baker").click();
  await page.keyboard.type("At ten");
  await expect(page.getByText("Unsent draft: At ten")).toBeVisible();
  await chatRow(page, "Maria Keller").click();
  await page.keyboard.type("never pays");
  await expect(page.getByRole("textbox", { name: "Internal note" })).toHaveValue("difficult,never pays");
  await expect(chatRow(page, "Tom Baker")).toContainText("Draft");
});

test("closing a chat with a waiting customer requires confirmation", async ({ page, server, db }) => {
  const { maria } = seedChats(db);
  await page.goto(`${server.url}/inbox/${maria}`);
  await expect(replyBox(page)).toBeFocused();
  const confirmation = page.getByRole("dialog", { name: "Close this urgent chat without replying?" });
  await page.keyboard.press("Escape");
  await page.keyboard.press("e");
  await expect(confirmation).toContainText("Maria Keller is still waiting: Water is coming");
  await expectAccessible(page);
  await page.keyboard.press("Enter");
  await expect(confirmation, "Enter does not close it").toBeHidden();
  expect(db.find(maria).status).toBe("waiting");

  await chatPane(page).getByRole("button", { name: "Close", exact: true }).click();
  await confirmation.getByRole("button", { name: "Close anyway" }).click();
  await expect.poll(() => db.find(maria).status).toBe("closed");
});

test("second note in a row isn't sent to the customer", { tag: "@quick" }, async ({ page, server, db }) => {
  const { maria } = seedChats(db);
  await page.goto(`${server.url}/inbox/${maria}`);
  await noteButton(page).click();
  for (const note of ["Third time this year", "Get a deposit first"]) {
    await page.keyboard.type(`${note}\n`);
    await expect(page.getByRole("log")).toContainText(note);
  }
  await noteButton(page).click();
  await page.keyboard.type("We are on our way\n");
  const replies = () => db.messagesOf(maria).filter(({ author }) => author === "agent");
  await expect.poll(replies).toMatchObject([{ body: "We are on our way" }]);
});

test("Enter and Escape are ignored during IME composition", async ({ page, server, db }) => {
  const { maria } = seedChats(db);
  await page.goto(`${server.url}/inbox/${maria}`);
  for (const field of [replyBox(page), page.getByRole("combobox", { name: "Go to" })]) {
    if (await replyBox(page).inputValue()) {
      await page.keyboard.press("Control+k");
    }
    await field.fill("水漏れ");
    for (const composing of [{ keyCode: 229 }, { isComposing: true }]) {
      for (const key of ["Enter", "Escape"]) {
        await field.dispatchEvent("keydown", { key, ...composing });
      }
    }
    await expect(field).toHaveValue("水漏れ");
    await expect(field).toBeFocused();
  }
  expect(db.messagesOf(maria)).toHaveLength(1);
});

test("admin panel keeps updating after browser translation", async ({ page, server, db }) => {
  const { maria } = seedChats(db);
  await page.goto(`${server.url}/inbox/${maria}`);
  const header = chatPane(page).locator("header");
  await expect(header).toContainText("Waiting");
  await translate(page);
  await expect(header.locator("h1")).toHaveText("»Maria Keller");
  await replyBox(page).fill("Ya vamos");
  await page.keyboard.press("Enter");
  await expect(header).toContainText("Replied");
  await expect(assigneeSection(page)).toContainText("You");
  await expect(header).not.toContainText("Waiting");
  await expect(chatRow(page, "Maria Keller")).toContainText(/You.*: .*Ya vamos/);
  await expect(chatRow(page, "Maria Keller")).not.toContainText("Water");
  db.markSeenByVisitor(maria);
  await expect(page.getByRole("log")).toContainText("Seen");
  await noteButton(page).click();
  await expect(page.getByRole("button", { name: "Save note" })).toHaveText("»Save note");

  await page.getByRole("link", { name: "Notifications" }).first().click();
  await page.getByRole("switch", { name: "Notifications on" }).click();
  await expect(page.getByText("even for urgent chats")).toBeVisible();
});
