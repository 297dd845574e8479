/** Assigning chats and receiving assignments. */
import { randomUUID } from "node:crypto";
import { noticesOf } from "../fake/admin/notices.ts";
import { listen, told } from "./alerts.ts";
import { chatOf, expect, expectAccessible, test } from "./fixtures.ts";
import { fill } from "./scene.ts";

test("assignee is notified, and the chat stays highlighted until opened", async ({
  page,
  context,
  server,
  desk,
}) => {
  const { tom, jonas } = fill(desk);
  desk.agentSays(tom, "My colleague takes over.", desk.colleague);
  await listen(context, "granted");
  await page.goto(`${server.url}/inbox/${jonas}`);
  await expect(chatOf(page).locator("h1")).toHaveText("Jonas");
  await expect.poll(() => desk.live.connections).toBe(1);

  const { id, name } = desk.me;
  desk.change(tom, { assignee: { id, name }, hand_over: { id: randomUUID(), by: desk.colleague } });
  desk.visitorSees(tom);
  const words = "Luis Ortega assigned you the chat with Tom Baker";
  await expect.poll(() => told(page)).toEqual([`Tom Baker: ${words}`, "sound"]);
  await expect(page.getByRole("dialog", { name: words })).toHaveCount(1);
  const row = page.getByRole("link", { name: "Tom Baker" });
  await expect(row).toContainText("From Luis");
  await expect(row.locator("bdi").first()).toHaveCSS("font-weight", "600");
  await expectAccessible(page);

  await page.getByRole("button", { name: "Open", exact: true }).click();
  await expect(chatOf(page).locator("h1")).toHaveText("Tom Baker");
  await expect(row).not.toContainText("From Luis");
  expect(desk.find(tom).hand_over).toBeUndefined();
});

test("phone-only recipients can be assigned if they receive texts", async ({ page, server, desk }) => {
  const { jonas } = fill(desk);
  const notices = noticesOf(desk);
  notices.recipient("Sam", "+14155552671");
  notices.recipient("Luis's phone", "+14155552672", { user_id: desk.colleague.id });
  notices.recipient("Uli", "+14155552673", { verified: false });
  await page.goto(`${server.url}/inbox/${jonas}`);
  await page.getByRole("button", { name: "Assign…" }).click();
  const choices = page.getByRole("dialog").getByRole("button").filter({ hasText: /./ });
  await expect(choices).toHaveText([/Luis OrtegaAvailable$/, /SamWill be texted$/, /UnassignedAnyone/]);
  await expectAccessible(page);
  await choices.nth(1).click();
  await expect(chatOf(page).locator("header")).toContainText("Assigned to Sam");
});
