/** Auto-replies in the chat log and in settings. */
import { autoRepliesOf } from "../fake/admin/auto-replies.ts";
import { orgOf } from "../fake/admin/organization-state.ts";
import { expect, test } from "./fixtures.ts";
import { expectAccessibleEverywhere } from "./page-helpers.ts";

test("auto-reply is labeled in the chat", async ({ page, server, db }) => {
  const { id } = db.startChat("Ada", "My tap drips.");
  db.addAutoReply(id, "We are closed now.");
  await page.goto(`${server.url}/inbox/${id}`);
  await expect(page.getByRole("log")).toContainText("Auto-reply: We are closed now.");
  await expect(page.getByRole("log")).not.toContainText("By text");
});

test("auto-replies can be disabled, edited, and reset to the default", { tag: "@quick" }, async ({
  page,
  server,
  db,
}) => {
  await page.goto(`${server.url}/replies/auto`);
  const card = page.getByRole("region", { name: "Auto-replies" });
  await card.getByRole("switch", { name: "No reply yet" }).click();
  await expect.poll(() => autoRepliesOf(db).late.on).toBe(false);

  const editButton = card.getByRole("button", { name: "Edit Urgent chat" });
  const dialog = page.getByRole("dialog", { name: "Urgent chat" });
  const save = dialog.getByRole("button", { name: "Save" });
  await editButton.click();
  await dialog.getByLabel("English").fill("Hello {name}");
  await save.click();
  await expect(dialog.getByText("Can't include placeholders or braces other than {phone}")).toBeVisible();
  await expectAccessibleEverywhere(page);
  await dialog.getByLabel("English").fill("We are woken. Turn off the valve.");
  await save.click();
  await expect(dialog).toBeHidden();
  await expect(card).toContainText("We are woken. Turn off the valve.");
  await expect(card).toContainText("Customers who write in Spanish, French");

  await editButton.click();
  await dialog.getByRole("button", { name: "Reset to default" }).click();
  await save.click();
  await expect(card).toContainText("We're notifying our team now");
  expect(autoRepliesOf(db).urgent.texts).toEqual({});
});

test("page warns about missing business hours and emergency number", async ({ page, server, db }) => {
  orgOf(db).settings.opening_hours = null;
  await page.goto(`${server.url}/replies/auto`);
  const card = page.getByRole("region", { name: "Auto-replies" });
  await expect(card).toContainText("won't be sent until you set business hours");
  await expect(card).not.toContainText("will be answered");
  await card.getByRole("link", { name: "Add a number" }).click();
  await expect(page.getByLabel("Emergency phone number")).toBeVisible();
});
