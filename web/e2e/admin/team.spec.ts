import { orgOf } from "../fake/admin/organization-state.ts";
import { expect, test } from "./fixtures.ts";
import { clickCopy, expectAccessibleEverywhere } from "./page-helpers.ts";

test("inviting a teammate shows the link once", { tag: "@quick" }, async ({ page, server, db, context }) => {
  await context.grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.goto(`${server.url}/team`);
  await page.getByRole("button", { name: "Add teammate" }).click();
  await page.getByLabel("Give them a login").check();
  const dialog = page.getByRole("dialog");
  await dialog.getByLabel("Name").fill("Kim Park");
  await dialog.getByLabel("Mobile number").fill("415 555 0101");
  await dialog.getByLabel("Email").fill("luis@harbor.example");
  await dialog.getByRole("radio", { name: "Administrator" }).check();
  await page.keyboard.press("Enter");
  const email = dialog.getByLabel("Email");
  await expect(email).toHaveAccessibleDescription("Belongs to another user.");
  await expect(email).toHaveAttribute("aria-invalid", "true");
  await expect(email).toBeFocused();

  await email.fill("kim@harbor.example");
  await page.keyboard.press("Enter");
  await expect(dialog.getByText("You won't see this link again")).toBeVisible();
  const [invitation] = orgOf(db).invitations;
  expect(invitation).toMatchObject({ name: "Kim Park", role: "admin" });
  const link = `${server.url}/invite#${invitation?.token}`;
  await expect(dialog.getByText(link)).toBeVisible();
  expect(await clickCopy(dialog)).toBe(link);

  // Clicking outside or pressing Escape must not dismiss the link.
  await page.mouse.click(5, 5);
  await page.keyboard.press("Escape");
  await expect(dialog).toBeVisible();
  await dialog.getByRole("button", { name: "Done" }).click();
  const row = page.getByRole("listitem").filter({ hasText: /Kim Park/ });
  await expect(row).toContainText("in 7 days");
  await expect(row).toContainText("+1 415 555 0101");
  await row.getByRole("button", { name: "Manage" }).click();
  await page.getByRole("menuitem", { name: "Revoke invitation" }).click();
  await expect(dialog.getByLabel("Also remove +1 415 555 0101")).toBeChecked();
  await dialog.getByRole("button", { name: "Revoke", exact: true }).click();
  await expect(page.getByText("Invitation revoked")).toBeVisible();
  await expect(row).toBeHidden();
});

test("inviting from an unattended session requires the password", async ({ page, server, db }) => {
  db.recentlyAuthenticated = false;
  await page.goto(`${server.url}/team`);
  const invite = async () => {
    await page.getByRole("button", { name: "Add teammate" }).click();
    await page.getByLabel("Give them a login").check();
    await page.getByLabel("Name").fill("Kim Park");
    await page.getByLabel("Email").fill("kim@harbor.example");
    await page.keyboard.press("Enter");
  };
  const identityDialog = page.getByRole("dialog", { name: "Confirm your identity" });
  await invite();
  await identityDialog.getByRole("button", { name: "Close" }).click();
  const dialog = page.getByRole("dialog", { name: "Add teammate" });
  await expect(dialog.getByRole("alert")).toContainText("Confirm your identity and try again");
  await page.keyboard.press("Escape");
  await expect(dialog).toBeHidden();

  await invite();
  await identityDialog.getByRole("button", { name: "Continue" }).click();
  await expect(identityDialog.getByText("Enter your password.")).toBeVisible();
  await identityDialog.getByLabel("Your password", { exact: true }).fill("a browser left open");
  await page.keyboard.press("Enter");
  await expect(identityDialog.getByLabel("Your password", { exact: true })).toHaveAccessibleDescription(
    "Must match your current password.",
  );
  expect(orgOf(db).invitations).toHaveLength(0);
  await expectAccessibleEverywhere(page);
  await identityDialog.getByLabel("Your password", { exact: true }).fill(db.password);
  await page.keyboard.press("Enter");
  await expect(identityDialog).toBeHidden();
  await expect(page.getByText("You won't see this link again")).toBeVisible();
  expect(orgOf(db).invitations).toHaveLength(1);
});
