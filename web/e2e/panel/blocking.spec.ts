/** Blocking chats and phone numbers. */

import { officeOf } from "../fake/admin/office.ts";
import { chatOf, expect, test } from "./fixtures.ts";
import { more } from "./live-chat.ts";

test("agent blocks a chat, still sees new messages, and unblocks it", async ({ page, server, desk }) => {
  desk.me.role = "agent";
  const { id } = desk.begins("Pest", "Buy this");
  await page.goto(`${server.url}/inbox/${id}?view=closed`);
  await more(page, "Block…");
  await expect(page.getByRole("dialog")).toContainText("saved, but no one is notified");
  await page.getByRole("dialog").getByRole("button", { name: "Block" }).click();
  await expect(page.getByRole("log")).toContainText("blocked the chat");
  desk.visitorSays(id, "Buy that");
  await expect(page.getByRole("link", { name: /^Pest/ })).toContainText(/Buy that.*Blocked/);
  await expect(chatOf(page)).toContainText("This chat is blocked");
  await chatOf(page).getByRole("button", { name: "Unblock" }).click();
  await expect(chatOf(page)).not.toContainText("This chat is blocked");
  expect(desk.find(id)).toMatchObject({ blocked: false, status: "waiting" });
});

test("agent blocks a loosely formatted number and unblocks it", async ({ page, server, desk }) => {
  desk.me.role = "agent";
  officeOf(desk).settings.country = "US";
  await page.goto(`${server.url}/replies/blocked`);
  const card = page.getByRole("region", { name: "Blocked numbers" });
  for (const [typed, shown] of [
    ["", "Enter a phone number."],
    ["415", "not a valid phone number"],
    ["(415) 555/0199", "(415) 555-0199"],
  ] as const) {
    await card.getByLabel("Number to block").fill(typed);
    await page.keyboard.press("Enter");
    await expect(card).toContainText(shown);
  }
  await card.getByRole("button", { name: "Unblock (415) 555-0199" }).click();
  await expect(card.getByRole("listitem")).toHaveCount(0);
});
