/** Switching alerts on, the test alarm, and how a device stays one of the server's. */

import { randomUUID } from "node:crypto";
import { devices, type Page } from "@playwright/test";
import { FULL_BROWSER } from "../browser.ts";
import { alertsOf, newKey } from "../fake/admin/alerts.ts";
import { officeOf } from "../fake/admin/office.ts";
import { deliverPush, loseSubscription } from "../push.ts";
import { expect, expectAccessible, test } from "./fixtures.ts";
import { ANDROID, asInstalled, button, linkNumber, pushOf, switchOn } from "./phones.ts";

test.use({ launchOptions: FULL_BROWSER, serviceWorkers: "allow", ...ANDROID });
test.beforeEach(async ({ context, desk }) => {
  await asInstalled(context);
  linkNumber(desk);
});

const comeBack = (page: Page) => page.evaluate(() => document.dispatchEvent(new Event("visibilitychange")));

/** Comes back, and waits until the comparison that this begins has ended. */
async function compared(page: Page): Promise<void> {
  await expect(button(page, "Turn on")).toBeVisible();
  await comeBack(page);
  await page.evaluate(() => navigator.locks.request("deskbell:alerts", () => undefined));
}

test("texts wait only once the test alarm was heard", { tag: "@quick" }, async ({ page, server, desk }) => {
  await switchOn(page, server);
  await button(page, "Test this phone in 5 seconds").click();
  await expect(page.getByText("Lock your phone now")).toBeVisible();
  await deliverPush(page, pushOf(server, null, "test_notification"));
  await expect(page.getByText(/^Delivered in [\d.]+ seconds\. Did you hear it\?$/)).toBeVisible();
  await button(page, "No").click();
  await expect(page.getByText("Make sure your phone isn't muted")).toBeVisible();
  await expectAccessible(page);
  expect(alertsOf(desk).textAfterS).toBe(0);

  await button(page, "Test again").click();
  await expect(page.getByText("Lock your phone now")).toBeVisible();
  await deliverPush(page, pushOf(server, null, "test_notification"));
  await page.reload();
  await button(page, "Yes, I heard it").click();
  await expect(page.getByLabel("Text me if I haven't opened the chat")).toHaveValue("60");
  await page.getByLabel("Text me if I haven't opened the chat").selectOption("After 2 minutes");
  await expect.poll(() => alertsOf(desk).textAfterS).toBe(120);
  await expect(button(page, "Dismiss")).toBeVisible();
  await expectAccessible(page);
});

test("a test alarm that does not arrive says what to do", async ({ page, server }) => {
  await page.clock.install();
  await switchOn(page, server);
  await button(page, "Test this phone in 5 seconds").click();
  await expect(page.getByText("Lock your phone now")).toBeVisible();
  await page.clock.fastForward(30_000);
  await expect(page.getByRole("heading", { name: "The test hasn't arrived" })).toBeVisible();
  await expect(button(page, "Test again")).toBeVisible();
});

test("a lost subscription, another key and a new login are mended unasked", async ({
  page,
  server,
  desk,
}) => {
  const alerts = alertsOf(desk);
  const handedIn = () => alerts.subscriptions.map(({ endpoint }) => String(endpoint).at(-1)).join();
  await switchOn(page, server);
  await loseSubscription(page);
  await comeBack(page);
  await expect.poll(handedIn).toBe("1,2");
  alerts.publicKey = newKey();
  await comeBack(page);
  await expect.poll(handedIn).toBe("1,2,3");
  await page.evaluate(() => navigator.locks.request("deskbell:alerts", () => undefined));
  alerts.devices = [];
  for (const session of officeOf(desk).sessions) session.id = randomUUID();
  await page.goto(server.url);
  await expect.poll(handedIn).toBe("1,2,3,3");
});

test("a device that was removed, here or elsewhere, does not come back", async ({ page, server, desk }) => {
  const alerts = alertsOf(desk);
  await switchOn(page, server);
  await button(page, "Remove Android phone").click();
  await compared(page);
  expect(alerts.devices).toEqual([]);

  await switchOn(page, server);
  alerts.devices = [];
  await page.reload();
  await expect(page.getByText("Push notifications are off on this device")).toBeVisible();
  await loseSubscription(page);
  await compared(page);
  expect(alerts.devices).toEqual([]);
});

test("somebody else who logs in here gets no alerts unasked", async ({ page, server, desk }) => {
  await switchOn(page, server);
  alertsOf(desk).devices = [];
  for (const session of officeOf(desk).sessions) session.id = randomUUID();
  desk.me = { ...desk.me, ...desk.colleague };
  await page.reload();
  await compared(page);
  expect(alertsOf(desk).devices).toEqual([]);
  await expect(button(page, "Turn off")).toHaveCount(0);
});

test("a phone that blocks alerts is no device any more, and is told where to allow them", async ({
  page,
  server,
  desk,
}) => {
  await switchOn(page, server);
  await page.evaluate(() => Object.defineProperty(Notification, "permission", { value: "denied" }));
  await comeBack(page);
  await expect(page.getByText("App info > Notifications")).toBeVisible();
  await expect.poll(() => alertsOf(desk).devices).toEqual([]);
});

test("with texts off, nothing is promised before alerts are set up", async ({ page, server, desk }) => {
  officeOf(desk).settings = { ...officeOf(desk).settings, enabled: false };
  await page.goto(`${server.url}/phone`);
  await expect(page.getByText("Texts and push notifications are off for your business")).toBeVisible();
  await expect(page.getByRole("main")).not.toContainText(
    /still get texts|Get notified of customer messages|You can then get push|unless a chat is urgent/,
  );
});

test("nothing is said to ring while texts and alerts are switched off", async ({ page, server, desk }) => {
  await switchOn(page, server);
  await expect(page.getByText("Push notifications go to all of these devices.")).toBeVisible();
  officeOf(desk).settings = { ...officeOf(desk).settings, enabled: false };
  await page.reload();
  await expect(page.getByRole("heading", { name: "Push notifications aren't active" })).toBeVisible();
  await expect(page.getByText("None of your devices are getting push notifications.")).toBeVisible();
});

for (const [name, userAgent] of [
  ["phone", ANDROID.userAgent],
  ["device", devices["Desktop Chrome"].userAgent],
] as const)
  test.describe(() => {
    test.use({ userAgent, isMobile: name === "phone", hasTouch: name === "phone" });
    test(`the list says when the push service refuses this ${name}`, async ({ page, server, desk }) => {
      await switchOn(page, server);
      for (const device of alertsOf(desk).devices) device.failing_since = new Date().toISOString();
      await page.goto(`${server.url}/inbox`);
      await expect(page.getByText(`Push notifications aren't reaching this ${name}`).first()).toBeVisible();
    });
  });
