/** The "Go to" command palette (Ctrl+K). */
import { SETTINGS } from "../../admin/src/app/command-palette/settings-index.ts";
import { chatPane, expect, expectAccessible, test } from "./fixtures.ts";
import { seedChats } from "./sample-data.ts";

test("palette opens a chat without leaking keystrokes into the current reply", async ({
  page,
  server,
  db,
}) => {
  const { maria } = seedChats(db);
  await page.goto(`${server.url}/inbox/${maria}`);
  const replyBox = page.getByRole("textbox", { name: "Reply" });
  await expect(page.getByRole("link", { name: "Tom Baker" })).toBeVisible();
  await replyBox.fill("Half an ans");
  await page.keyboard.press("Control+k");
  await page.keyboard.type("ba\n");
  await expect(chatPane(page).locator("h1")).toHaveText("Tom Baker");
  await expect(replyBox).toBeFocused();
  await page.goBack();
  await expect(replyBox).toHaveValue("Half an ans");
  await page.keyboard.press("Control+k");
  await page.keyboard.type("x");
  await page.keyboard.press("Escape");
  await page.keyboard.type("wer");
  await expect(replyBox).toHaveValue("Half an answer");
  expect(db.messagesOf(maria)).toHaveLength(1);
});

test("palette finds closed chats, messages, teammates, and settings", async ({ page, server, db }) => {
  seedChats(db);
  await page.goto(`${server.url}/health`);
  const goTo = async (query: string, group: string, option: string) => {
    await page.getByRole("button", { name: "Go to…" }).click();
    await page.keyboard.type(query);
    await page.getByRole("group", { name: group }).getByRole("option", { name: option }).click();
  };
  await goTo("sam l", "Chats", "Sam Lee");
  await expect(chatPane(page).locator("h1")).toHaveText("Sam Lee");
  await goTo("sediment", "Messages and contact details", "Tom Baker: That is usually sediment");
  await expect(chatPane(page).locator("h1")).toHaveText("Tom Baker");
  await goTo("ort", "People", "Luis Ortega");
  await expect(page.locator("nav[aria-label$=chats] a bdi")).toHaveText(["Tom Baker"]);
  await goTo("password", "Settings", "Password");
  await expect(page.getByRole("heading", { name: "Security" })).toBeInViewport();
  await page.keyboard.press("Control+k");
  await expect(page.getByRole("option", { name: "Business" })).toBeVisible();
  await expectAccessible(page);
});

test("every setting in the palette exists on its page", async ({ page, server }) => {
  for (const { to, settings } of SETTINGS) {
    await page.goto(server.url + to);
    for (const [anchor, label] of settings) {
      await expect(
        page.locator(anchor ? `#${anchor}` : `nav a[aria-current=page][href="${to}"]`).first(),
        label,
      ).toBeAttached();
    }
  }
});
