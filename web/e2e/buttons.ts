/** Finds buttons by their exact accessible name. */
import type { Page } from "@playwright/test";

export const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });
export const clickButton = (page: Page, name: string) => button(page, name).click();
