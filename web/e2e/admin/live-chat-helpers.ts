/** Live Chat locators and actions, shared by the fake-server and full-stack tests. */
import type { Locator, Page } from "@playwright/test";

export const customerPane = (page: Page): Locator =>
  page.getByRole("region", { name: "Customer", exact: true });

/** The open chat's assignee and assignment buttons. */
export const assigneeSection = (page: Page): Locator =>
  customerPane(page).locator("section", { hasText: "Assigned to" });

export const chatRow = (page: Page, name: string): Locator =>
  page.getByRole("navigation", { name: /chats$/ }).getByRole("link", { name });

export const bubbles = (page: Page): Locator => page.getByRole("log").locator("[class*=bubble]");
export const replyBox = (page: Page): Locator => page.getByRole("textbox", { name: "Reply" });
export const noteButton = (page: Page): Locator => page.getByRole("button", { name: "Add internal note" });

/** Chooses an item from the More (⋯) menu. */
export async function chooseChatAction(page: Page, entry: string): Promise<void> {
  await page.getByRole("button", { name: "More", exact: true }).click();
  await page.getByRole("menuitem", { name: entry }).click();
  await page.getByRole("menu").waitFor({ state: "detached" });
}

export async function assignTo(page: Page, name: string): Promise<void> {
  await chooseChatAction(page, "Assign…");
  await page.getByRole("dialog", { name: "Assign chat" }).getByRole("button", { name }).first().click();
}

/** Filters the list to chats that contain `text`. */
export async function search(page: Page, text: string): Promise<void> {
  await page.getByRole("button", { name: "Search chats" }).click();
  await page.getByRole("combobox", { name: "Go to" }).fill(text);
  await page.getByRole("option", { name: "All chats with" }).click();
}
