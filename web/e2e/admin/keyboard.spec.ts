/** Keyboard-only use, with focus visible at every step. */

import type { Locator, Page } from "@playwright/test";
import { chatPane, expect, test } from "./fixtures.ts";
import { assigneeSection } from "./live-chat-helpers.ts";
import { seedChats } from "./sample-data.ts";

const MAX_TABS = 60;

/** Asserts that the focused element is on screen and uncovered, and that it or its wrapper has an outline. */
async function expectFocusVisible(page: Page): Promise<void> {
  const findFocusProblem = () =>
    page.evaluate(() => {
      const element = document.activeElement;
      if (!(element instanceof HTMLElement) || element === document.body) {
        return "nothing has the focus";
      }
      const { left, top, width, height } = element.getBoundingClientRect();
      const x = left + width / 2;
      const y = top + height / 2;
      const topmost = document.elementFromPoint(x, y);
      const name = element.getAttribute("aria-label") ?? element.textContent ?? element.tagName;
      if (!topmost || !(element.contains(topmost) || topmost.contains(element))) {
        return `${name} is not on the screen`;
      }
      const isOutlined = (candidate: Element | null | undefined) => {
        const { outlineStyle, outlineWidth } = candidate
          ? getComputedStyle(candidate)
          : new CSSStyleDeclaration();
        return outlineStyle !== "none" && Number.parseFloat(outlineWidth) >= 1;
      };
      const wrapper = element.parentElement;
      return [element, wrapper, wrapper?.parentElement].some(isOutlined) ? null : `${name} is not outlined`;
    });
  await expect.poll(findFocusProblem).toBeNull();
}

async function tabTo(page: Page, target: Locator, key: "Tab" | "Shift+Tab" = "Tab"): Promise<void> {
  await expect(target).toBeVisible();
  for (let tabs = 0; tabs < MAX_TABS; tabs += 1) {
    await page.keyboard.press(key);
    await expectFocusVisible(page);
    if (await target.evaluate((element) => element === document.activeElement)) {
      return;
    }
  }
  throw new Error(`${key} doesn't reach ${target}`);
}

test("session works by keyboard from login to logout", async ({ page, server, db }) => {
  const { maria } = seedChats(db);
  db.loggedIn = false;
  await page.goto(server.url);
  await tabTo(page, page.getByLabel("Email"));
  await page.keyboard.type(db.me.email);
  await tabTo(page, page.getByLabel("Password"));
  await page.keyboard.type(db.password);
  await page.keyboard.press("Enter");

  await expect(page.getByRole("button", { name: "All", exact: true })).toBeVisible();
  await tabTo(page, page.getByRole("link", { name: "Maria Keller" }));
  await page.keyboard.press("Enter");
  await expect(chatPane(page).locator("h1")).toHaveText("Maria Keller");
  await expectFocusVisible(page);

  await tabTo(page, page.getByRole("button", { name: "Claim chat" }));
  await page.keyboard.press("Enter");
  await expect(assigneeSection(page)).toContainText("You");
  const replyBox = page.getByRole("textbox", { name: "Reply" });
  await expect(replyBox).toBeFocused();
  await expectFocusVisible(page);

  await page.keyboard.type("On our way.");
  await tabTo(page, chatPane(page).getByRole("button", { name: "Send" }));
  await page.keyboard.press("Enter");
  await expect(page.getByRole("log")).toContainText("On our way.");
  await expect(replyBox).toBeFocused();

  await tabTo(page, chatPane(page).getByRole("button", { name: "Close", exact: true }), "Shift+Tab");
  await page.keyboard.press("Enter");
  await expect(chatPane(page).locator("h1"), "opens the next waiting chat").toHaveText(/^Visitor \d{4}$/);
  expect(db.find(maria)).toMatchObject({ status: "closed", assignee: { id: db.me.id } });
  await expectFocusVisible(page);

  await tabTo(page, page.getByRole("button", { name: `${db.me.name}, Available: more` }), "Shift+Tab");
  await page.keyboard.press("Enter");
  await expect(page.getByRole("menuitem", { name: "Profile" })).toBeVisible();
  await page.keyboard.press("End");
  await expect(page.getByRole("menuitem", { name: "Log out" })).toBeFocused();
  await page.keyboard.press("Enter");
  await expect(page).toHaveURL(/\/login$/);
  expect(db.loggedIn).toBe(false);
});

test("disabling single-key shortcuts leaves other keys working", async ({ page, server, db }) => {
  seedChats(db);
  await page.goto(`${server.url}/profile`);
  const keys = page.getByRole("switch", { name: "Single-key shortcuts" });
  await keys.click();
  await expect(keys).not.toBeChecked();
  await page.getByRole("link", { name: "Live Chat" }).click();
  await page.getByRole("link", { name: "Maria Keller" }).click();
  await expect(chatPane(page).locator("h1")).toHaveText("Maria Keller");
  for (const key of "je") {
    await page.keyboard.press("Escape");
    await page.keyboard.press(key);
    await expect(page.getByRole("textbox", { name: "Reply" })).toBeFocused();
  }
  await page.keyboard.press("Escape");
  await page.keyboard.press("Escape");
  await expect(page.getByText("No chat selected")).toBeVisible();
  await expect(page.getByText("press j")).toBeHidden();
  expect([...db.conversations.values()].filter(({ status }) => status === "closed")).toHaveLength(1);
});
