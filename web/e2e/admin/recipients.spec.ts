/** Adding, editing, reordering, and removing notification recipients. */
import { noticesOf } from "../fake/admin/notice-state.ts";
import { orgOf } from "../fake/admin/organization-state.ts";
import { problem } from "../fake/admin/route-helpers.ts";
import { expect, test } from "./fixtures.ts";
import { expectAccessibleEverywhere } from "./page-helpers.ts";

test("empty state prompts for a number, which is validated while typing", {
  tag: "@quick",
}, async ({ page, server, db }) => {
  await page.goto(`${server.url}/notifications`);
  await expect(page.getByText("No one gets texts yet. Add your mobile number.")).toBeVisible();
  await page.getByRole("button", { name: "Add your number" }).click();
  const dialog = page.getByRole("dialog", { name: "Add a phone number" });
  await expect(dialog.getByLabel("Name")).toBeFocused();
  await expect(dialog.getByLabel("Owner")).toBeChecked();

  await dialog.getByRole("button", { name: "Add" }).click();
  await expect(dialog.getByText("Enter a name.")).toBeVisible();
  await expect(dialog.getByText("Enter a phone number.")).toBeVisible();

  await dialog.getByLabel("Name").fill("Dana");
  const phone = dialog.getByLabel("Mobile number");
  await phone.fill("415 555");
  await expect(dialog.getByText("Enter a valid phone number")).toBeVisible();
  await expectAccessibleEverywhere(page);
  await phone.fill("(415) 555-2671");
  await expect(dialog.getByText("+1 415 555 2671 · United States")).toBeVisible();
  await phone.fill("+44 20 7183 8750");
  await expect(dialog.getByText("+442071838750 · United Kingdom")).toBeVisible();
  await dialog.getByLabel("Selected types").check();
  await dialog.getByLabel("After-hours chat").uncheck();
  await dialog.getByLabel("This is their number").check();
  await dialog.getByRole("button", { name: "Add" }).click();
  await expect(dialog).toBeHidden();

  const row = page.getByRole("list", { name: "Recipients" }).getByRole("listitem");
  await expect(row).toContainText("Dana");
  await expect(row).toContainText("Dana, owner");
  await expect(row).not.toContainText("Not confirmed");
  await expect(row).toContainText("New, Urgent, Replies, Unanswered");
  expect(noticesOf(db).recipients).toMatchObject([
    {
      phone: "+442071838750",
      role: "owner",
      verified: true,
      types: ["new_chat", "urgent_chat", "customer_reply", "unassigned_chat"],
    },
  ]);
  await expect(page.getByText("1 person is texted when a customer starts a chat")).toBeVisible();
});

test("duplicate number shows a field error", async ({ page, server, db }) => {
  noticesOf(db).seed();
  await page.goto(`${server.url}/notifications`);
  await page.getByRole("button", { name: "Add a phone number" }).click();
  const dialog = page.getByRole("dialog");
  await dialog.getByLabel("Name").fill("Copy");
  await dialog.getByLabel("Mobile number").fill("415 555 2671");
  await dialog.getByRole("button", { name: "Add" }).click();
  await expect(dialog.getByLabel("Mobile number")).toHaveAttribute("aria-invalid", "true");
  await expect(dialog.getByText("Belongs to another recipient.")).toBeVisible();
  expect(noticesOf(db).recipients).toHaveLength(3);
});

test("recipients can be opted back in and confirmed", async ({ page, server, db }) => {
  const { old, luis } = noticesOf(db).seed();
  luis.verified = false;
  await page.goto(`${server.url}/notifications`);
  await expect(page.getByText("1 person is texted")).toBeVisible();
  await expect(page.getByText("Opted out")).toBeVisible();
  await page.getByRole("button", { name: "Mark as opted in: Workshop phone" }).click();
  await expect(page.getByText("Opted out")).toBeHidden();
  expect(old.disabled_reason).toBeNull();
  await page.getByRole("button", { name: "Confirm: Luis Ortega" }).click();
  await expect(page.getByText("Not confirmed")).toBeHidden();
  await expect(page.getByText("2 people are texted")).toBeVisible();
});

test("recipient with failing texts is flagged and links to the log", async ({ page, server, db }) => {
  const { luis } = noticesOf(db).seed();
  luis.texts_fail = true;
  orgOf(db).settings.country = "US";
  await page.goto(`${server.url}/notifications`);
  const row = page
    .getByRole("list", { name: "Recipients" })
    .getByRole("listitem")
    .filter({ hasText: "Luis Ortega" });
  await expect(row).toContainText("(415) 555-0134");
  await expect(row).toContainText("Texts failing");
  await row.getByRole("link", { name: "See why" }).click();
  await expect(page.getByRole("list", { name: "Texts" }).getByRole("listitem")).toHaveCount(2);
  await expect(page.getByLabel("Sent to")).toHaveValue(luis.id);
});

test("limits link scrolls to the limits without scrolling the document", async ({ page, server, db }) => {
  noticesOf(db).seed();
  await page.goto(`${server.url}/notifications/usage?text#limits`);
  await expect(page.getByLabel("Team texts per day")).toBeInViewport();
  expect(await page.evaluate(() => document.documentElement.scrollHeight - innerHeight)).toBeLessThanOrEqual(
    0,
  );
});

test("recipient can have custom quiet hours", async ({ page, server, db }) => {
  noticesOf(db).seed();
  await page.goto(`${server.url}/notifications`);
  await page.getByRole("button", { name: "More actions for Luis Ortega" }).click();
  await page.getByRole("menuitem", { name: "Edit" }).click();
  const dialog = page.getByRole("dialog");
  await dialog.getByLabel("Custom", { exact: true }).check();
  await dialog.getByLabel("From").fill("02:00");
  await dialog.getByLabel("Until").fill("02:00");
  await dialog.getByLabel("Time zone").selectOption("Europe/Berlin");
  await dialog.getByRole("button", { name: "Save" }).click();
  await expect(dialog.getByText("Start and end times must be different.")).toBeVisible();
  await dialog.getByLabel("Until").fill("10:00");
  await dialog.getByRole("button", { name: "Save" }).click();
  const row = page
    .getByRole("list", { name: "Recipients" })
    .getByRole("listitem")
    .filter({ hasText: "Luis Ortega" });
  await expect(row).toContainText("Quiet hours: 2:00 AM to 10:00 AM, every day, Europe/Berlin");
  const quiet = noticesOf(db).recipients[1]?.quiet_hours;
  expect(quiet?.weekly.sunday).toEqual([{ from: "02:00", to: "10:00" }]);

  await page.getByRole("button", { name: "More actions for Luis Ortega" }).click();
  await page.getByRole("menuitem", { name: "Edit" }).click();
  await expect(dialog.getByLabel("From")).toHaveValue("02:00");
  await dialog.getByLabel("Business default").check();
  await dialog.getByRole("button", { name: "Save" }).click();
  await expect(row).not.toContainText("Quiet hours:");
});

test("recipients can be reordered by keyboard, menu, and drag", async ({ page, server, db }) => {
  noticesOf(db).seed();
  await page.goto(`${server.url}/notifications`);
  const names = page.getByRole("list", { name: "Recipients" }).locator("bdi");
  const order = () => noticesOf(db).recipients.map(({ name }) => name.split(" ")[0]);
  await expect(names).toHaveText(["Dana Whitfield", "Luis Ortega", "Workshop phone"]);

  await page.getByRole("button", { name: "Move Dana Whitfield" }).focus();
  await page.keyboard.press("ArrowDown");
  await expect(names).toHaveText(["Luis Ortega", "Dana Whitfield", "Workshop phone"]);
  await expect(page.getByText("Dana Whitfield moved to position 2 of 3")).toBeAttached();
  await expect(page.getByRole("button", { name: "Move Dana Whitfield" })).toBeFocused();
  await expect.poll(order).toEqual(["Luis", "Dana", "Workshop"]);

  await page.getByRole("button", { name: "More actions for Workshop phone" }).click();
  await page.getByRole("menuitem", { name: "Move up" }).click();
  await expect.poll(order).toEqual(["Luis", "Workshop", "Dana"]);

  await page.getByRole("button", { name: "Move Dana Whitfield" }).scrollIntoViewIfNeeded();
  const from = await page.getByRole("button", { name: "Move Dana Whitfield" }).boundingBox();
  const to = await page.getByRole("button", { name: "Move Luis Ortega" }).boundingBox();
  if (!from || !to) {
    throw new Error("the drag handles aren't visible");
  }
  await page.mouse.move(from.x + 10, from.y + 10);
  await page.mouse.down();
  await page.mouse.move(from.x + 10, to.y - 10, { steps: 8 });
  await page.mouse.up();
  await expect(names).toHaveText(["Dana Whitfield", "Luis Ortega", "Workshop phone"]);
  await expect.poll(order).toEqual(["Dana", "Luis", "Workshop"]);
});

test("order reverts when saving fails", async ({ page, server, db }) => {
  noticesOf(db).seed();
  await page.goto(`${server.url}/notifications`);
  await expect(page.getByText("Texts are working")).toBeVisible();
  const names = page.getByRole("list", { name: "Recipients" }).locator("bdi");
  server.rejections.push(problem("internal"));
  await page.getByRole("button", { name: "Move Dana Whitfield" }).press("End");
  await expect(page.getByText("Couldn't save the order").first()).toBeVisible();
  await expect(names).toHaveText(["Dana Whitfield", "Luis Ortega", "Workshop phone"]);
});

test("removing a recipient requires confirmation", async ({ page, server, db }) => {
  noticesOf(db).seed();
  await page.goto(`${server.url}/notifications`);
  const remove = async () => {
    await page.getByRole("button", { name: "More actions for Luis Ortega" }).click();
    await page.getByRole("menuitem", { name: "Remove" }).click();
  };
  await remove();
  const confirmation = page.getByRole("dialog", { name: "Remove Luis Ortega?" });
  await expect(confirmation).toContainText("stop working");
  await confirmation.getByRole("button", { name: "Cancel" }).click();
  expect(noticesOf(db).recipients).toHaveLength(3);
  await remove();
  await confirmation.getByRole("button", { name: "Remove" }).click();
  await expect(page.getByRole("list", { name: "Recipients" })).not.toContainText("Luis Ortega");
  expect(noticesOf(db).recipients.map(({ name }) => name)).toEqual(["Dana Whitfield", "Workshop phone"]);
});

test("form needs only name, number, and consent, and links a teammate", async ({ page, server, db }) => {
  await page.setViewportSize({ width: 360, height: 640 });
  await page.goto(`${server.url}/notifications`);
  await page.getByRole("button", { name: "Add your number" }).click();
  const dialog = page.getByRole("dialog");
  await dialog.getByLabel("Name").fill("luis ortega");
  await dialog.getByLabel("Mobile number").fill("(415) 555-2672");
  const add = dialog.getByRole("button", { name: "Add" });
  for (const element of [dialog.getByText("This is their number"), add]) {
    await expect(element).toBeInViewport({ ratio: 1 });
  }
  await add.click();
  await expect(page.getByText("only get test texts until you confirm their number").first()).toBeVisible();
  expect(noticesOf(db).recipients).toMatchObject([{ user_id: db.teammate.id, verified: false }]);
});

test("new recipient scrolls into view on mobile", async ({ page, server, db }) => {
  const notices = noticesOf(db);
  notices.addRecipient("Owner", "+14155550100", { role: "owner" });
  for (let index = 1; index < 9; index += 1) {
    notices.addRecipient(`Van ${index}`, `+1415555010${index}`);
  }
  await page.setViewportSize({ width: 390, height: 700 });
  await page.goto(`${server.url}/notifications`);
  const rows = page.getByRole("list", { name: "Recipients" }).getByRole("listitem");
  await expect(rows.first().getByRole("paragraph").first()).toHaveText("Owner");
  await page.getByRole("button", { name: "Add a phone number" }).click();
  const dialog = page.getByRole("dialog", { name: "Add a phone number" });
  await dialog.getByLabel("Name").fill("Tom (new)");
  await dialog.getByLabel("Mobile number").fill("(415) 555-2671");
  await dialog.getByRole("button", { name: "Add" }).click();
  await expect(dialog).toBeHidden();
  await expect(rows.last().locator("[data-initials=TN]")).toBeVisible();
  await expect(rows.last()).toBeInViewport({ ratio: 1 });
  await expect(page.getByText("Tom (new) was added").first()).toBeInViewport();
});
