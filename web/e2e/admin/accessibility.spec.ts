/** Runs axe on each Live Chat state, in light and dark mode, on desktop and mobile. */
import { expect, test } from "./fixtures.ts";
import { replyBox } from "./live-chat-helpers.ts";
import { expectAccessibleEverywhere } from "./page-helpers.ts";
import { seedChats } from "./sample-data.ts";

test.beforeEach(() => test.slow());

test("customer details, shortcuts dialog, and 404 page are accessible", async ({ page, server, db }) => {
  const { maria } = seedChats(db);
  await page.setViewportSize({ width: 1100, height: 800 });
  await page.goto(`${server.url}/inbox/${maria}`);
  await page.getByRole("button", { name: "Maria Keller" }).click();
  await expect(page.getByRole("dialog", { name: "Customer" })).toBeVisible();
  await expectAccessibleEverywhere(page);
  await page.keyboard.press("Escape");
  await expect(page.getByRole("dialog")).toBeHidden();
  await replyBox(page).press("Escape");
  await page.keyboard.press("?");
  await expect(page.getByRole("dialog", { name: "Keyboard shortcuts" })).toBeVisible();
  await expectAccessibleEverywhere(page);
  await page.goto(`${server.url}/no/such/page`);
  await expect(page.getByRole("heading", { name: "Page not found" })).toBeVisible();
  await expectAccessibleEverywhere(page);
});

test("empty inbox, empty search, and missing chat are accessible", async ({ page, server, db }) => {
  await page.goto(server.url);
  await expect(page.getByText("No open chats")).toBeVisible();
  await expectAccessibleEverywhere(page);
  seedChats(db);
  await page.goto(`${server.url}/inbox?q=nobody%20wrote%20this`);
  await expect(page.getByText("No results")).toBeVisible();
  await expectAccessibleEverywhere(page);
  await page.goto(`${server.url}/inbox/0197a000-0000-7000-8000-000000000000`);
  await expect(page.getByText("Chat not found")).toBeVisible();
  await expectAccessibleEverywhere(page);
});

test("waiting chats, answered chats, and the composer are accessible", { tag: "@quick" }, async ({
  page,
  server,
  db,
}) => {
  const { maria, tom, jonas } = seedChats(db);
  for (const id of [maria, tom, jonas]) {
    await page.goto(`${server.url}/inbox/${id}`);
    await expect(page.getByRole("log")).toBeVisible();
    await expectAccessibleEverywhere(page);
  }
  db.sendVisitorTyping(jonas);
  await page.getByRole("button", { name: "Note" }).click();
  await page.getByRole("textbox", { name: "Internal note" }).fill("A note");
  await expectAccessibleEverywhere(page);
});

test("menu, undo toast, and unsent reply are accessible", async ({ page, server, db }) => {
  const { tom, jonas } = seedChats(db);
  await page.goto(`${server.url}/inbox/${jonas}`);
  await page.getByRole("button", { name: "More", exact: true }).click();
  await expect(page.getByRole("menu")).toBeVisible();
  await expectAccessibleEverywhere(page);
  await page.keyboard.press("Escape");
  await page.getByRole("button", { name: "Close", exact: true }).click();
  await expect(page.getByRole("button", { name: "Undo" })).toBeVisible();
  await expectAccessibleEverywhere(page);
  await page.goto(`${server.url}/inbox/${tom}`);
  await expect(page.getByRole("log")).toBeVisible();
  server.crash();
  await replyBox(page).fill("Are you there?");
  await page.keyboard.press("Control+Enter");
  await expect(page.getByText("Waiting for connection")).toBeVisible({ timeout: 30_000 });
  await expectAccessibleEverywhere(page);
});
