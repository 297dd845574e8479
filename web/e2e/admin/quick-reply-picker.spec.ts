/** Inserting quick replies in the composer. */
import { randomUUID } from "node:crypto";
import { expect, expectAccessible, test } from "./fixtures.ts";
import { replyBox } from "./live-chat-helpers.ts";

test("slash search fills in the name, and Enter inserts, then sends", async ({ page, server, db }) => {
  db.quickReplies.replies.push({
    id: randomUUID(),
    title: "Late",
    body: "Sorry {name}, we are on our way.",
  });
  const { id } = db.startChat("Ada Whitcombe", "Hello?");
  await page.goto(`${server.url}/inbox/${id}`);
  await expect(replyBox(page)).toBeFocused();
  await page.keyboard.type("/WAY on");
  await expect(page.getByRole("option")).toHaveText([/^On my way/, "Sorry Ada, we are on our way."]);
  await expectAccessible(page);
  expect(
    db.live.received.filter(({ type }) => type === "typing"),
    "searching isn't typing",
  ).toEqual([]);
  await page.keyboard.press("ArrowDown");
  await page.keyboard.press("Enter");
  await expect(replyBox(page)).toHaveValue("Sorry Ada, we are on our way.");
  expect(db.messagesOf(id)).toHaveLength(1);
  await page.keyboard.press("Enter");
  await expect.poll(() => db.messagesOf(id)[1]?.body).toBe("Sorry Ada, we are on our way.");
});

test("unmatched search isn't sent until Escape turns it into a reply", async ({ page, server, db }) => {
  const { id } = db.startChat("Ada", "Where are your prices?");
  await page.goto(`${server.url}/inbox/${id}`);
  await expect(replyBox(page)).toBeFocused();
  await page.keyboard.type("/prices\n");
  await expect(page.getByText("No matching quick replies.")).toBeVisible();
  await page.keyboard.press("Escape");
  await page.keyboard.type(" on our website\n");
  await expect.poll(() => db.messagesOf(id)[1]?.body).toBe("/prices on our website");
});

test("button appends a quick reply and links admins to the editor", async ({ page, server, db }) => {
  const { id } = db.startChat("Ada", "Hello?");
  await page.goto(`${server.url}/inbox/${id}`);
  await replyBox(page).fill("Good morning.");
  await page.getByRole("button", { name: "Quick replies" }).click();
  await page.getByRole("option", { name: "What is the address" }).click();
  await expect(replyBox(page)).toHaveValue("Good morning. What is the address, please?");
  await expect(replyBox(page)).toBeFocused();
  await page.getByRole("button", { name: "Quick replies" }).click();
  await page.getByRole("link", { name: "Edit quick replies" }).click();
  await expect(page).toHaveURL(/\/replies$/);
});
