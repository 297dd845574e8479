/** The admin panel, with the demo's own chats. */
import { expect, test } from "@playwright/test";
import { ADMIN_URL, Demo, PHONE_SCREEN, saveScreenshot } from "./demo.ts";

test.beforeEach(async ({ page }) => {
  await Demo.logIn(page.request);
  await page.goto(ADMIN_URL);
});

test.describe("on a desktop", () => {
  test.use({ viewport: { width: 1_440, height: 900 } });

  test("a chat", async ({ page }) => {
    await page.getByRole("link", { name: "Grace Lee" }).click();
    await expect(page.getByRole("log")).toContainText("It's Tom's drill");
    await page.waitForLoadState("networkidle");
    await saveScreenshot(page, "panel");
  });

  test("Mobile Notifications", async ({ page }) => {
    await page.getByRole("link", { name: "Notifications" }).first().click();
    await expect(page.getByRole("list", { name: "Recipients" })).toContainText("Dispatch");
    await page.setViewportSize({ width: 1_200, height: 660 });
    await saveScreenshot(page, "panel-notifications");
  });
});

test.describe("on a phone", () => {
  test.use({ viewport: PHONE_SCREEN, hasTouch: true, isMobile: true, colorScheme: "dark" });

  test("an urgent chat", async ({ page }) => {
    await page.getByRole("link", { name: "Hannah Schmidt" }).click();
    await expect(page.getByRole("log")).toContainText("Texted");
    await saveScreenshot(page, "panel-phone");
  });
});
