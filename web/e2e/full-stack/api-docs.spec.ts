/** The API reference at /docs, on the real servers. */

import { expect, test } from "./harness.ts";
import { collectErrors } from "./helpers.ts";

test("API reference is searchable and loads nothing from other hosts", async ({ page, harness }) => {
  const errors = collectErrors(page);
  const origins = new Set<string>();
  page.on("request", (request) => origins.add(new URL(request.url()).origin));
  await page.goto(`${harness.config.admin}/docs`);
  const sidebar = page.getByRole("navigation").first();
  await expect(sidebar.getByText("List chats", { exact: true })).toBeVisible();
  await expect(sidebar.locator(".nav-bar-path").first()).toContainText("List recipients");
  await expect(sidebar.getByText(/^(Create an API token|Log in|Admin panel only)$/)).toHaveCount(0);

  await page.getByPlaceholder("Filter").fill("recipient");
  await page.keyboard.press("Enter");
  await expect(sidebar.getByText("List chats", { exact: true })).toBeHidden();
  await sidebar.locator(".nav-bar-path", { hasText: "Add a recipient" }).click();
  await expect(page.getByText("email_when").filter({ visible: true }).first()).toBeVisible();

  expect([...origins]).toEqual([new URL(harness.config.admin).origin]);
  expect(errors).toEqual([]);
});
