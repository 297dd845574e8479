import { expect, test } from "./fixtures.ts";
import { expectAccessibleEverywhere } from "./page-helpers.ts";

test("quick replies can be added, edited, reordered, removed, and restored", async ({ page, server, db }) => {
  const titles = () => db.quickReplies.replies.map(({ title }) => title);
  await page.goto(`${server.url}/replies`);
  await page.getByRole("button", { name: "Add quick reply" }).click();
  const dialog = page.getByRole("dialog", { name: "Add quick reply" });
  await dialog.getByRole("button", { name: "Add" }).click();
  await expect(dialog.getByText("Enter a title.")).toBeVisible();
  await expect(dialog.getByText("Enter a message.")).toBeVisible();
  await expectAccessibleEverywhere(page);
  await dialog.getByLabel("Title").fill("x".repeat(41));
  await expect(dialog.getByText("Use 40 characters or fewer.")).toBeVisible();
  await dialog.getByLabel("Title").fill("  Closed today ");
  await dialog.getByLabel("Message").fill("We are closed today.\nTomorrow from 8 we are back.");
  await dialog.getByRole("button", { name: "Add" }).click();
  await expect(dialog).toBeHidden();
  await expect.poll(titles).toHaveLength(5);
  expect(db.quickReplies.replies[4]).toMatchObject({ title: "Closed today" });

  await page.getByRole("button", { name: "Edit On my way" }).click();
  const edit = page.getByRole("dialog", { name: "Edit quick reply" });
  await edit.getByLabel("Title").fill("Coming");
  await edit.getByLabel("Title").press("Enter");
  await expect(edit).toBeHidden();
  await expect.poll(titles).toContain("Coming");
  await page.getByRole("button", { name: "Undo" }).click();
  await expect.poll(titles).toContain("On my way");
  await expect(page.getByRole("button", { name: "Undo" })).toBeHidden();

  await page.getByRole("button", { name: "Move Closed today" }).press("Home");
  await expect.poll(() => titles()[0]).toBe("Closed today");
  await page.getByRole("button", { name: "More actions for Closed today" }).click();
  await page.getByRole("menuitem", { name: "Remove" }).click();
  await expect.poll(titles).toHaveLength(4);
  await page.getByRole("button", { name: "Undo" }).click();
  await expect.poll(() => titles()[0]).toBe("Closed today");
});

test("name placeholder is inserted at the cursor", async ({ page, server, db }) => {
  await page.goto(`${server.url}/replies`);
  await page.getByRole("button", { name: "Edit On my way" }).click();
  const text = page.getByRole("dialog").getByLabel("Message");
  await text.fill("Hello {first_name}!");
  await expect(page.getByText("Customers will see {first_name} exactly as typed")).toBeVisible();
  await text.fill("Hello !");
  await text.press("ArrowLeft");
  await page.getByRole("button", { name: "Insert {name}" }).click();
  await page.keyboard.type(", we are coming");
  await expect(page.getByText("exactly as typed")).toBeHidden();
  await page.getByRole("button", { name: "Save" }).click();
  await expect.poll(() => db.quickReplies.replies[0]?.body).toBe("Hello {name}, we are coming!");
});

test("empty state appears when there are no quick replies", async ({ page, server, db }) => {
  db.quickReplies.replies = [];
  await page.goto(`${server.url}/replies`);
  await expect(page.getByRole("heading", { name: "No quick replies" })).toBeVisible();
  await expectAccessibleEverywhere(page);
});

test("new quick reply scrolls into view on mobile", async ({ page, server }) => {
  await page.setViewportSize({ width: 360, height: 480 });
  await page.goto(`${server.url}/replies`);
  await page.getByRole("button", { name: "Add quick reply" }).click();
  const dialog = page.getByRole("dialog", { name: "Add quick reply" });
  await dialog.getByLabel("Title").fill("Prices");
  await dialog.getByLabel("Message").fill("A visit costs $80.");
  await dialog.getByRole("button", { name: "Add" }).click();
  await expect(dialog).toBeHidden();
  await expect(page.getByText("A visit costs $80.")).toBeInViewport({ ratio: 1 });
});

test("conflict dialog is accessible, and closing it returns to the edit", async ({ page, server, db }) => {
  await page.goto(`${server.url}/replies`);
  await page.getByRole("button", { name: "Edit On my way" }).click();
  const message = page.getByRole("textbox", { name: "Message" });
  await message.fill("Mine");
  const replies = db.quickReplies.replies.map((reply) => ({ ...reply, body: "Theirs" }));
  db.quickReplies = { version: 9, replies };
  await page.getByRole("button", { name: "Save" }).click();
  const dialog = page.getByRole("dialog", { name: "Conflicting changes" });
  await expect(dialog).toBeVisible();
  await expectAccessibleEverywhere(page);
  await page.keyboard.press("Escape");
  await expect(dialog).toBeHidden();
  await expect(message).toHaveValue("Mine");
});
