/** Blocking chats and phone numbers. */

import { orgOf } from "../fake/admin/organization-state.ts";
import { chatPane, expect, test } from "./fixtures.ts";
import { chooseChatAction } from "./live-chat-helpers.ts";

test("agent blocks a chat, still sees new messages, and unblocks it", async ({ page, server, db }) => {
  db.me.role = "agent";
  const { id } = db.startChat("Pest", "Buy this");
  await page.goto(`${server.url}/inbox/${id}?view=closed`);
  await chooseChatAction(page, "Block…");
  await expect(page.getByRole("dialog")).toContainText("saved, but no one is notified");
  await page.getByRole("dialog").getByRole("button", { name: "Block" }).click();
  await expect(page.getByRole("log")).toContainText("blocked the chat");
  db.addVisitorMessage(id, "Buy that");
  await expect(page.getByRole("link", { name: /^Pest/ })).toContainText(/Buy that.*Blocked/);
  await expect(chatPane(page)).toContainText("This chat is blocked");
  await chatPane(page).getByRole("button", { name: "Unblock" }).click();
  await expect(chatPane(page)).not.toContainText("This chat is blocked");
  expect(db.find(id)).toMatchObject({ blocked: false, status: "waiting" });
});

test("agent blocks a loosely formatted number and unblocks it", async ({ page, server, db }) => {
  db.me.role = "agent";
  orgOf(db).settings.country = "US";
  await page.goto(`${server.url}/replies/blocked`);
  const card = page.getByRole("region", { name: "Blocked numbers" });
  for (const [input, expected] of [
    ["", "Enter a phone number."],
    ["415", "Enter the full phone number"],
    ["(415) 555/0199", "(415) 555-0199"],
  ] as const) {
    await card.getByLabel("Number to block").fill(input);
    await page.keyboard.press("Enter");
    await expect(card).toContainText(expected);
  }
  await card.getByRole("button", { name: "Unblock (415) 555-0199" }).click();
  await expect(card.getByRole("listitem")).toHaveCount(0);
});
