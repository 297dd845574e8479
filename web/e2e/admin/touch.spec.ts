/** Live Chat on a touch screen. */
import type { Page } from "@playwright/test";
import { expect, test } from "./fixtures.ts";
import { replyBox } from "./live-chat-helpers.ts";
import { seedChats } from "./sample-data.ts";

const TARGET_PX = 44;

test.use({ viewport: { width: 360, height: 740 }, hasTouch: true });

/** Lists undersized tap targets. Inline links are exempt because they're only as tall as their text. */
async function findSmallTargets(page: Page): Promise<string[]> {
  const targets = await page.evaluate(() =>
    [...document.querySelectorAll("button, a[href], [role=button], [role=menuitem]")]
      .filter((element) => element.checkVisibility() && getComputedStyle(element).display !== "inline")
      .map((element) => {
        const { width, height, bottom } = element.getBoundingClientRect();
        const name = element.getAttribute("aria-label") ?? element.textContent;
        return { name, width: Math.round(width), height: Math.round(height), bottom };
      })
      .filter(({ bottom }) => bottom > 0),
  );
  expect(targets.length).toBeGreaterThan(3);
  return targets
    .filter(({ width, height }) => Math.min(width, height) < TARGET_PX)
    .map(({ name, width, height }) => `${name}: ${width}×${height}`);
}

test("inbox shows when it's reconnecting", async ({ page, server, db, context }) => {
  seedChats(db);
  await page.goto(`${server.url}/inbox`);
  await expect(page.getByText("Maria Keller")).toBeVisible();
  const notice = page.getByText("Reconnecting…");
  await context.setOffline(true);
  await expect(notice).toBeVisible();
  await context.setOffline(false);
  await expect(notice).toBeHidden();
  server.crash();
  await expect(notice).toBeVisible();
  server.down = false;
  await expect(notice).toBeHidden();
});

test("focus moves to the opened chat and back to its row", async ({ page, server, db }) => {
  seedChats(db);
  await page.goto(`${server.url}/inbox`);
  const row = page.getByRole("link", { name: "Jonas" });
  await row.press("Enter");
  await expect(page.getByRole("heading", { name: "Jonas" })).toBeFocused();
  await page.getByRole("link", { name: "Back to all chats" }).press("Enter");
  await expect(row).toBeFocused();
});

test("chat opens at the bottom even if the timeline loads last", async ({ page, server, db }) => {
  const { jonas } = seedChats(db);
  const last = page.getByRole("log").getByText("Thursday at 14:00 is yours.");
  await page.route("**/timeline", async (route) => {
    await expect(last).toBeVisible();
    await route.continue();
  });
  await page.goto(`${server.url}/inbox/${jonas}`);
  await expect(page.getByText("Text about the new chat")).toBeAttached();
  await expect(last).toBeInViewport({ ratio: 1 });
  await expect(page.getByRole("button", { name: "Latest" })).toBeHidden();
});

test("tap targets meet the minimum size", async ({ page, server, db }) => {
  const { maria, tom } = seedChats(db);
  await page.goto(`${server.url}/inbox`);
  await expect(page.getByText("Maria Keller")).toBeVisible();
  expect(await findSmallTargets(page)).toEqual([]);

  for (const chat of [maria, tom]) {
    await page.goto(`${server.url}/inbox/${chat}`);
    await expect(page.getByRole("button", { name: "On my way" })).toBeVisible();
    expect(await findSmallTargets(page)).toEqual([]);
  }

  await page.getByRole("button", { name: "More", exact: true }).tap();
  await expect(page.getByRole("menu")).toBeVisible();
  expect(await findSmallTargets(page)).toEqual([]);
  await page.getByRole("menuitem", { name: "Close chat" }).tap();
  await page.getByRole("button", { name: "Close anyway" }).tap();
  await expect(page.getByRole("heading", { name: "Maria Keller" })).toBeVisible();
  await page.goto(`${server.url}/inbox/${tom}`);
  await expect(page.getByText("This chat is closed.")).toBeVisible();
  expect(await findSmallTargets(page)).toEqual([]);
});

test("send button stays in bounds with a very long draft", async ({ page, server, db }) => {
  const { maria } = seedChats(db);
  await page.goto(`${server.url}/inbox/${maria}`);
  for (const [kind, field, button] of [
    ["Add internal note", "Internal note", "Save note"],
    ["Reply to customer", "Reply", "Send"],
  ] as const) {
    await page.getByRole("button", { name: "Quick replies, note" }).tap();
    await page.getByRole("menuitem", { name: kind }).tap();
    await expect(page.getByRole("textbox", { name: field })).toBeFocused();
    for (const [length, count] of [
      [3_700, "300 left"],
      [14_000, "10000 over the limit"],
    ] as const) {
      await page.getByRole("textbox", { name: field }).fill("x".repeat(length));
      await expect(page.getByText(count)).toBeVisible();
      const box = await page.getByRole("button", { name: button, exact: true }).boundingBox();
      expect((box?.x ?? 0) + (box?.width ?? Infinity), `${button}, ${count}`).toBeLessThanOrEqual(360 - 8);
    }
  }
});

test("last two messages stay visible above the keyboard despite banners", async ({ page, server, db }) => {
  const { tom } = seedChats(db);
  db.update(tom, { visitor_left_at: new Date().toISOString() });
  db.followUps.set(tom, new Date().toISOString());
  await page.goto(`${server.url}/inbox/${tom}`);
  await replyBox(page).tap();
  await page.setViewportSize({ width: 360, height: 360 });
  for (const text of ["That is usually sediment", "Tomorrow works"]) {
    await expect(page.getByRole("log").getByText(text)).toBeInViewport({ ratio: 1 });
  }
  await expect(page.getByRole("button", { name: "Send" })).toBeInViewport({ ratio: 1 });
});
