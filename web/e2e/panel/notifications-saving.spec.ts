/** The one form of Mobile Notifications: what its bar saves, and what it does not. */
import { noticesOf } from "../fake/admin/notices.ts";
import { officeOf } from "../fake/admin/office.ts";
import { problem } from "../fake/admin/route.ts";
import { expect, test } from "./fixtures.ts";

test("texts go off at once; all else waits for one bar, and can be undone", { tag: "@quick" }, async ({
  page,
  server,
  desk,
}) => {
  const office = officeOf(desk);
  const { types } = office.settings;
  noticesOf(desk).fill();
  await page.goto(`${server.url}/notifications`);
  for (const name of [
    "New chat",
    "Chat while closed",
    "Customers may mark",
    "Hold texts back",
    "Texts are on",
  ])
    await page.getByRole("switch", { name }).click();
  await expect(page.getByText("Nobody is texted, whatever happens")).toBeVisible();
  expect(office.settings).toMatchObject({ enabled: false, types });
  await expect(page.getByRole("group", { name: "Unsaved changes" })).toContainText(
    "What is texted, Customers may mark a message as urgent, Quiet hours",
  );
  await expect(page.getByRole("button", { name: "Save" })).toBeInViewport();
  await page.getByRole("button", { name: "Save" }).click();
  await expect(page.getByRole("button", { name: "Save" })).toBeHidden();
  await expect
    .poll(() => office.settings.types)
    .toEqual(["urgent_chat", "customer_reply", "unassigned_chat"]);
  expect(office.settings.visitor_may_mark_urgent).toBe(false);
  await page.getByRole("region", { name: "Notifications" }).getByRole("button", { name: "Undo" }).click();
  await expect
    .poll(() => office.settings)
    .toMatchObject({ enabled: false, types, visitor_may_mark_urgent: true, quiet_hours: null });
});

test("what is not stored says why: the switch goes back, the form stays", async ({ page, server, desk }) => {
  noticesOf(desk).fill();
  await page.goto(`${server.url}/notifications`);
  await expect(page.getByText("of 160 characters")).toBeVisible();
  server.refusals.push(problem(503, "unavailable"));
  await page.getByRole("switch", { name: "Texts are on" }).click();
  await expect(page.getByText("Texts are still on").first()).toBeVisible();
  await expect(page.getByRole("switch", { name: "Texts are on" })).toBeChecked();
  await page.getByRole("switch", { name: "New chat" }).click();
  server.refusals.push(problem(503, "unavailable"));
  await page.getByLabel("Texts a day").press("Enter");
  await expect(page.getByRole("group", { name: "Unsaved changes" })).toContainText(
    "The server has a problem",
  );
  await expect(page.getByRole("switch", { name: "New chat" })).not.toBeChecked();
});

test("Enter in a dialog, the search or a number to block saves no setting", async ({
  page,
  server,
  desk,
}) => {
  await page.goto(`${server.url}/notifications`);
  await page.getByLabel("Texts a day").fill("300");
  await page.getByRole("button", { name: "Search what was sent" }).click();
  await page.keyboard.press("Enter");
  await page.getByLabel("Number to block").fill("415 555 0199");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("button", { name: /^Unblock/ })).toBeVisible();
  await page.getByRole("button", { name: "Add a phone number" }).click();
  await page.getByLabel("Name", { exact: true }).fill("Dana");
  await page.getByLabel("Mobile number").fill("415 555 2671");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("list", { name: "Recipients" })).toContainText("Dana");
  expect(officeOf(desk).settings.daily_cap_segments).toBe(200);
});

test("on a phone, adding a number is the first thing", async ({ page, server, desk }) => {
  noticesOf(desk).fill();
  await page.setViewportSize({ width: 360, height: 640 });
  await page.goto(`${server.url}/notifications`);
  await expect(page.getByRole("heading", { name: "What was sent" })).toBeAttached();
  await expect(page.getByRole("button", { name: "Add a phone number" })).toBeInViewport();
});
