/** Enabling push notifications, sending a test, and keeping the device registered. */

import { randomUUID } from "node:crypto";
import { devices, type Page } from "@playwright/test";
import { button } from "../buttons.ts";
import { orgOf } from "../fake/admin/organization-state.ts";
import { generatePublicKey, pushStateOf } from "../fake/admin/push.ts";
import { deliverPush, expireSubscription } from "../fake-push.ts";
import { FULL_BROWSER } from "../launch-options.ts";
import { ANDROID, buildPushPayload, emulateInstalledApp, enablePush, linkNumber } from "./device-helpers.ts";
import { expect, expectAccessible, test } from "./fixtures.ts";

test.use({ launchOptions: FULL_BROWSER, serviceWorkers: "allow", ...ANDROID });
test.beforeEach(async ({ context, db }) => {
  await emulateInstalledApp(context);
  linkNumber(db);
});

const returnToApp = (page: Page) =>
  page.evaluate(() => document.dispatchEvent(new Event("visibilitychange")));

/** Returns to the app and waits for the resulting subscription sync to finish. */
async function syncSubscription(page: Page): Promise<void> {
  await expect(button(page, "Turn on")).toBeVisible();
  await returnToApp(page);
  await page.evaluate(() => navigator.locks.request("deskbell:alerts", () => undefined));
}

test("texts are delayed only after the user confirms hearing the test push", async ({ page, server, db }) => {
  await enablePush(page, server);
  await button(page, "Test this phone in 5 seconds").click();
  await expect(page.getByText("Lock your phone now")).toBeVisible();
  await deliverPush(page, buildPushPayload(server, null, "test_notification"));
  await expect(page.getByText(/^Delivered in [\d.]+ seconds\. Did you hear it\?$/)).toBeVisible();
  await button(page, "No").click();
  await expect(page.getByText("Make sure your phone isn't muted")).toBeVisible();
  await expectAccessible(page);
  expect(pushStateOf(db).textAfterS).toBe(0);

  await button(page, "Test again").click();
  await expect(page.getByText("Lock your phone now")).toBeVisible();
  await deliverPush(page, buildPushPayload(server, null, "test_notification"));
  await page.reload();
  await button(page, "Yes, I heard it").click();
  await expect(page.getByLabel("Text me if I haven't opened the chat")).toHaveValue("60");
  await page.getByLabel("Text me if I haven't opened the chat").selectOption("After 2 minutes");
  await expect.poll(() => pushStateOf(db).textAfterS).toBe(120);
  await expect(button(page, "Dismiss")).toBeVisible();
  await expectAccessible(page);
});

test("undelivered test push shows next steps", async ({ page, server }) => {
  await page.clock.install();
  await enablePush(page, server);
  await button(page, "Test this phone in 5 seconds").click();
  await expect(page.getByText("Lock your phone now")).toBeVisible();
  await page.clock.fastForward(30_000);
  await expect(page.getByRole("heading", { name: "The test hasn't arrived" })).toBeVisible();
  await expect(button(page, "Test again")).toBeVisible();
});

test("re-registers after a lost subscription, key change, or new login", async ({ page, server, db }) => {
  const pushState = pushStateOf(db);
  const registeredEndpoints = () =>
    pushState.subscriptions.map(({ endpoint }) => String(endpoint).at(-1)).join();
  await enablePush(page, server);
  await expireSubscription(page);
  await returnToApp(page);
  await expect.poll(registeredEndpoints).toBe("1,2");
  pushState.publicKey = generatePublicKey();
  await returnToApp(page);
  await expect.poll(registeredEndpoints).toBe("1,2,3");
  await page.evaluate(() => navigator.locks.request("deskbell:alerts", () => undefined));
  pushState.devices = [];
  for (const session of orgOf(db).sessions) {
    session.id = randomUUID();
  }
  await page.goto(server.url);
  await expect.poll(registeredEndpoints).toBe("1,2,3,3");
});

test("device removed locally or remotely isn't re-registered", async ({ page, server, db }) => {
  const pushState = pushStateOf(db);
  await enablePush(page, server);
  await button(page, "Remove Android phone").click();
  await syncSubscription(page);
  expect(pushState.devices).toEqual([]);

  await enablePush(page, server);
  pushState.devices = [];
  await page.reload();
  await expect(page.getByText("Push notifications are off on this device")).toBeVisible();
  await expireSubscription(page);
  await syncSubscription(page);
  expect(pushState.devices).toEqual([]);
});

test("another user on the same device isn't subscribed automatically", async ({ page, server, db }) => {
  await enablePush(page, server);
  pushStateOf(db).devices = [];
  for (const session of orgOf(db).sessions) {
    session.id = randomUUID();
  }
  db.me = { ...db.me, ...db.teammate };
  await page.reload();
  await syncSubscription(page);
  expect(pushStateOf(db).devices).toEqual([]);
  await expect(button(page, "Turn off")).toHaveCount(0);
});

test("denied permission unregisters the device and shows the fix", async ({ page, server, db }) => {
  await enablePush(page, server);
  await page.evaluate(() => Object.defineProperty(Notification, "permission", { value: "denied" }));
  await returnToApp(page);
  await expect(page.getByText("App info > Notifications")).toBeVisible();
  await expect.poll(() => pushStateOf(db).devices).toEqual([]);
});

test("setup promises no notifications while they're off for the business", async ({ page, server, db }) => {
  orgOf(db).settings = { ...orgOf(db).settings, enabled: false };
  await page.goto(`${server.url}/phone`);
  await expect(page.getByText("Texts and push notifications are off for your business")).toBeVisible();
  await expect(page.getByRole("main")).not.toContainText(
    /still get texts|Get notified of customer messages|You can then get push|unless a chat is urgent/,
  );
});

test("devices show as inactive while business notifications are off", async ({ page, server, db }) => {
  await enablePush(page, server);
  await expect(page.getByText("Push notifications go to all of these devices.")).toBeVisible();
  orgOf(db).settings = { ...orgOf(db).settings, enabled: false };
  await page.reload();
  await expect(page.getByRole("heading", { name: "Push notifications aren't active" })).toBeVisible();
  await expect(page.getByText("None of your devices are getting push notifications.")).toBeVisible();
});

for (const [name, userAgent] of [
  ["phone", ANDROID.userAgent],
  ["device", devices["Desktop Chrome"].userAgent],
] as const) {
  test.describe(() => {
    test.use({ userAgent, isMobile: name === "phone", hasTouch: name === "phone" });
    test(`inbox warns when the push service rejects this ${name}`, async ({ page, server, db }) => {
      await enablePush(page, server);
      for (const device of pushStateOf(db).devices) {
        device.failing_since = new Date().toISOString();
      }
      await page.goto(`${server.url}/inbox`);
      await expect(page.getByText(`Push notifications aren't reaching this ${name}`).first()).toBeVisible();
    });
  });
}
