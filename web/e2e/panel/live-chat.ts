/** The ways through Live Chat, for the tests on fake servers and the stories alike. */
import type { Locator, Page } from "@playwright/test";

export const customerOf = (page: Page): Locator =>
  page.getByRole("region", { name: "Customer", exact: true });

/** Who looks after the open chat, with the buttons beside the name. */
export const keeperOf = (page: Page): Locator =>
  customerOf(page).locator("section", { hasText: "Assigned to" });

export const noteButton = (page: Page): Locator => page.getByRole("button", { name: "Add internal note" });

/** Chooses from the menu behind ⋯. */
export async function more(page: Page, entry: string): Promise<void> {
  await page.getByRole("button", { name: "More", exact: true }).click();
  await page.getByRole("menuitem", { name: entry }).click();
  await page.getByRole("menu").waitFor({ state: "detached" });
}

export async function giveTo(page: Page, name: string): Promise<void> {
  await more(page, "Assign…");
  await page.getByRole("dialog", { name: "Assign chat" }).getByRole("button", { name }).first().click();
}

/** Narrows the list to the chats that have this text. */
export async function search(page: Page, text: string): Promise<void> {
  await page.getByRole("button", { name: "Search chats" }).click();
  await page.getByRole("combobox", { name: "Go to" }).fill(text);
  await page.getByRole("option", { name: "All chats with" }).click();
}
