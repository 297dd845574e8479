/** Which Mobile Notifications settings save immediately, and which use the save bar. */
import { noticesOf } from "../fake/admin/notice-state.ts";
import { orgOf } from "../fake/admin/organization-state.ts";
import { problem } from "../fake/admin/route-helpers.ts";
import { expect, test } from "./fixtures.ts";

test("main switch saves immediately, while other changes use the save bar and can be undone", {
  tag: "@quick",
}, async ({ page, server, db }) => {
  const org = orgOf(db);
  const { types } = org.settings;
  noticesOf(db).seed();
  await page.goto(`${server.url}/notifications/rules`);
  for (const name of [
    "New chat",
    "After-hours chat",
    "Let customers mark",
    "Pause texts",
    "Notifications on",
  ]) {
    await page.getByRole("switch", { name }).click();
  }
  await expect(
    page.getByText("No texts are sent to your team or customers, even for urgent chats"),
  ).toBeVisible();
  expect(org.settings).toMatchObject({ enabled: false, types });
  await expect(page.getByRole("group", { name: "Unsaved changes" })).toContainText(
    "Notification types, Let customers mark messages as urgent, Quiet hours",
  );
  await expect(page.getByRole("button", { name: "Save" })).toBeInViewport();
  await page.getByRole("button", { name: "Save" }).click();
  await expect(page.getByRole("button", { name: "Save" })).toBeHidden();
  await expect.poll(() => org.settings.types).toEqual(["urgent_chat", "customer_reply", "unassigned_chat"]);
  expect(org.settings.visitor_may_mark_urgent).toBe(false);
  await page.getByRole("region", { name: "Notifications" }).getByRole("button", { name: "Undo" }).click();
  await expect
    .poll(() => org.settings)
    .toMatchObject({ enabled: false, types, visitor_may_mark_urgent: true, quiet_hours: null });
});

test("failed save shows an error, reverts the switch, and keeps edits", async ({ page, server, db }) => {
  noticesOf(db).seed();
  await page.goto(`${server.url}/notifications/rules`);
  await expect(page.getByText("of 160 characters")).toBeVisible();
  server.rejections.push(problem("unavailable"));
  await page.getByRole("switch", { name: "Notifications on" }).click();
  await expect(page.getByText("Couldn't turn off notifications").first()).toBeVisible();
  await expect(page.getByRole("switch", { name: "Notifications on" })).toBeChecked();
  await page.getByRole("switch", { name: "New chat" }).click();
  server.rejections.push(problem("unavailable"));
  await page.getByLabel("Remind after (minutes)").press("Enter");
  await expect(page.getByRole("group", { name: "Unsaved changes" })).toContainText(
    "Something went wrong on the server",
  );
  await expect(page.getByRole("switch", { name: "New chat" })).not.toBeChecked();
});

test("“Add a phone number” is visible without scrolling on mobile", async ({ page, server, db }) => {
  noticesOf(db).seed();
  await page.setViewportSize({ width: 360, height: 640 });
  await page.goto(`${server.url}/notifications`);
  await expect(page.getByRole("list", { name: "Recipients" })).toBeAttached();
  await expect(page.getByRole("button", { name: "Add a phone number" })).toBeInViewport();
});
