/** Assigning chats and receiving assignments. */
import { randomUUID } from "node:crypto";
import { noticesOf } from "../fake/admin/notice-state.ts";
import { chatPane, expect, expectAccessible, test } from "./fixtures.ts";
import { getNotifications, spyOnNotifications } from "./notification-spy.ts";
import { seedChats } from "./sample-data.ts";

test("assigned chat notifies and is highlighted until opened", async ({ page, context, server, db }) => {
  const { tom, jonas } = seedChats(db);
  db.addAgentReply(tom, "My colleague takes over.", db.teammate);
  await spyOnNotifications(context, "granted");
  await page.goto(`${server.url}/inbox/${jonas}`);
  await expect(chatPane(page).locator("h1")).toHaveText("Jonas");
  await expect.poll(() => db.live.connections).toBe(1);

  const { id, name } = db.me;
  db.update(tom, { assignee: { id, name }, hand_over: { id: randomUUID(), by: db.teammate } });
  db.markSeenByVisitor(tom);
  const message = "Luis Ortega assigned you the chat with Tom Baker";
  await expect.poll(() => getNotifications(page)).toEqual([`Tom Baker: ${message}`, "sound"]);
  await expect(page.getByRole("dialog", { name: message })).toHaveCount(1);
  const row = page.getByRole("link", { name: "Tom Baker" });
  await expect(row).toContainText("From Luis");
  await expect(row.locator("bdi").first()).toHaveCSS("font-weight", "600");
  await expectAccessible(page);

  await page.getByRole("button", { name: "Open", exact: true }).click();
  await expect(chatPane(page).locator("h1")).toHaveText("Tom Baker");
  await expect(row).not.toContainText("From Luis");
  expect(db.find(tom).hand_over).toBeUndefined();
});

test("phone-only recipients can be assigned if they receive texts", async ({ page, server, db }) => {
  const { jonas } = seedChats(db);
  const notices = noticesOf(db);
  notices.addRecipient("Sam", "+14155552671");
  notices.addRecipient("Luis's phone", "+14155552672", { user_id: db.teammate.id });
  notices.addRecipient("Uli", "+14155552673", { verified: false });
  await page.goto(`${server.url}/inbox/${jonas}`);
  await page.getByRole("button", { name: "Assign…" }).click();
  const choices = page.getByRole("dialog").getByRole("button").filter({ hasText: /./ });
  await expect(choices).toHaveText([/Luis OrtegaAvailable$/, /SamWill be texted$/, /UnassignedAnyone/]);
  await expectAccessible(page);
  await choices.nth(1).click();
  await expect(chatPane(page).locator("header")).toContainText("Assigned to Sam");
});

test("a job is dispatched with its details, and closing offers the outcomes", async ({
  page,
  server,
  db,
}) => {
  const { tom } = seedChats(db);
  db.addAgentReply(tom, "Thursday works.", db.teammate);
  noticesOf(db).addRecipient("Sam", "+14155552671");
  await page.goto(`${server.url}/inbox/${tom}`);

  await page.getByRole("button", { name: "Assign…" }).click();
  await page.getByLabel("Job details").fill("418 Elm St\nGate 4411");
  await page.getByRole("button", { name: "Sam" }).click();
  await expect(page.getByRole("region", { name: "Customer" })).toContainText("Gate 4411");
  expect(db.find(tom)).toMatchObject({ taker: "Sam", job_details: "418 Elm St\nGate 4411" });

  await page.getByRole("button", { name: "Filter" }).click();
  await page.getByRole("menuitemradio", { name: "Assigned to Sam" }).click();
  await expect(page.getByRole("navigation", { name: "1 chats" })).toContainText("Tom Baker");

  await page.getByRole("button", { name: "Close", exact: true }).click();
  const toast = page.getByRole("dialog", { name: "Chat with Tom Baker closed" });
  await toast.getByRole("button", { name: "Booked" }).click();
  await expect.poll(() => db.find(tom).outcome).toBe("booked");
});
