/** Keyboard-only use, with focus visible at every step. */

import type { Locator, Page } from "@playwright/test";
import { chatOf, expect, test } from "./fixtures.ts";
import { keeperOf } from "./live-chat.ts";
import { fill } from "./scene.ts";

const TABS_MAX = 60;

/** Asserts that the focused element is on screen and uncovered, and that it or its wrapper has an outline. */
async function expectFocusSeen(page: Page): Promise<void> {
  const hidden = () =>
    page.evaluate(() => {
      const one = document.activeElement;
      if (!(one instanceof HTMLElement) || one === document.body) return "nothing has the focus";
      const { left, top, width, height } = one.getBoundingClientRect();
      const [x, y] = [left + width / 2, top + height / 2];
      const there = document.elementFromPoint(x, y);
      const name = one.getAttribute("aria-label") ?? one.textContent ?? one.tagName;
      if (!there || !(one.contains(there) || there.contains(one))) return `${name} is not on the screen`;
      const isOutlined = (part: Element | null | undefined) => {
        const { outlineStyle, outlineWidth } = part ? getComputedStyle(part) : new CSSStyleDeclaration();
        return outlineStyle !== "none" && Number.parseFloat(outlineWidth) >= 1;
      };
      const frame = one.parentElement;
      return [one, frame, frame?.parentElement].some(isOutlined) ? null : `${name} is not outlined`;
    });
  await expect.poll(hidden).toBeNull();
}

async function tabTo(page: Page, target: Locator, key: "Tab" | "Shift+Tab" = "Tab"): Promise<void> {
  await expect(target).toBeVisible();
  for (let tabs = 0; tabs < TABS_MAX; tabs += 1) {
    await page.keyboard.press(key);
    await expectFocusSeen(page);
    if (await target.evaluate((one) => one === document.activeElement)) return;
  }
  throw new Error(`no way by ${key} to ${target}`);
}

test("session works by keyboard from login to logout", async ({ page, server, desk }) => {
  const { maria } = fill(desk);
  desk.loggedIn = false;
  await page.goto(server.url);
  await tabTo(page, page.getByLabel("Email"));
  await page.keyboard.type(desk.me.email);
  await tabTo(page, page.getByLabel("Password"));
  await page.keyboard.type(desk.password);
  await page.keyboard.press("Enter");

  await expect(page.getByRole("button", { name: "All", exact: true })).toBeVisible();
  await tabTo(page, page.getByRole("link", { name: "Maria Keller" }));
  await page.keyboard.press("Enter");
  await expect(chatOf(page).locator("h1")).toHaveText("Maria Keller");
  await expectFocusSeen(page);

  await tabTo(page, page.getByRole("button", { name: "Claim chat" }));
  await page.keyboard.press("Enter");
  await expect(keeperOf(page)).toContainText("You");
  const answer = page.getByRole("textbox", { name: "Reply" });
  await expect(answer).toBeFocused();
  await expectFocusSeen(page);

  await page.keyboard.type("On our way.");
  await tabTo(page, chatOf(page).getByRole("button", { name: "Send" }));
  await page.keyboard.press("Enter");
  await expect(page.getByRole("log")).toContainText("On our way.");
  await expect(answer).toBeFocused();

  await tabTo(page, chatOf(page).getByRole("button", { name: "Close", exact: true }), "Shift+Tab");
  await page.keyboard.press("Enter");
  await expect(chatOf(page).locator("h1"), "the next one who waits").toHaveText("Customer");
  expect(desk.find(maria)).toMatchObject({ status: "closed", assignee: { id: desk.me.id } });
  await expectFocusSeen(page);

  await tabTo(page, page.getByRole("button", { name: `${desk.me.name}, Available: more` }), "Shift+Tab");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("menuitem", { name: "Profile" })).toBeVisible();
  await page.keyboard.press("End");
  await expect(page.getByRole("menuitem", { name: "Log out" })).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(page).toHaveURL(/\/login$/);
  expect(desk.loggedIn).toBe(false);
});

test("disabling single-key shortcuts leaves other keys working", async ({ page, server, desk }) => {
  fill(desk);
  await page.goto(`${server.url}/profile`);
  const keys = page.getByRole("switch", { name: "Single-key shortcuts" });
  await keys.click();
  await expect(keys).not.toBeChecked();
  await page.getByRole("link", { name: "Live Chat" }).click();
  await page.getByRole("link", { name: "Maria Keller" }).click();
  await expect(chatOf(page).locator("h1")).toHaveText("Maria Keller");
  for (const key of "je") {
    await page.keyboard.press("Escape");
    await page.keyboard.press(key);
    await expect(page.getByRole("textbox", { name: "Reply" })).toBeFocused();
  }
  await page.keyboard.press("Escape");
  await page.keyboard.press("Escape");
  await expect(page.getByText("No chat selected")).toBeVisible();
  await expect(page.getByText("press j")).toBeHidden();
  expect([...desk.conversations.values()].filter(({ status }) => status === "closed")).toHaveLength(1);
});
