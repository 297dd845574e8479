/** Browser sessions and common actions for the full-stack tests. */
import { randomUUID } from "node:crypto";
import type { Browser, BrowserContext, Page } from "@playwright/test";
import { devices } from "@playwright/test";
import { expectAccessible } from "../admin/fixtures.ts";
import { replyBox } from "../admin/live-chat-helpers.ts";
import { Visitor } from "../widget-fixtures.ts";
import { expect, type Harness } from "./harness.ts";

export const SMS_TIMEOUT_MS = 30_000;
export const RECONNECT_TIMEOUT_MS = 40_000;
export const PHONE = { ...devices["Pixel 7"], viewport: { width: 360, height: 740 } };

/** Identifies a message. Put it first, because SMS previews are truncated. */
export const uniqueMarker = () => randomUUID().slice(0, 8);

/** Collects browser errors, such as CSP violations and uncaught exceptions. */
export function collectErrors(page: Page): string[] {
  const errors: string[] = [];
  page.on("pageerror", (error) => errors.push(String(error)));
  page.on("console", (message) => {
    // Ignore network errors, because some tests kill a server on purpose.
    if (message.type() === "error" && !/Failed to load resource|WebSocket/.test(message.text())) {
      errors.push(message.text());
    }
  });
  return errors;
}

export async function logIn(page: Page, harness: Harness, email = harness.config.email): Promise<void> {
  await page.goto(harness.config.admin);
  await page.getByLabel("Email").fill(email);
  await page.getByLabel("Password").fill(harness.config.password);
  await page.getByRole("button", { name: "Log in", exact: true }).click();
  await expect(page.getByRole("navigation", { name: "Main" })).toBeVisible();
}

/** Adds a confirmed number. The Recipients tab must be open. */
export async function addRecipient(page: Page, name: string, phone: string): Promise<void> {
  await page.getByRole("button", { name: "Add a phone number" }).click();
  const dialog = page.getByRole("dialog");
  await dialog.getByLabel("Name").fill(name);
  await dialog.getByLabel("Mobile number").fill(phone);
  await dialog.getByLabel("This is their number").check();
  await dialog.getByRole("button", { name: "Add" }).click();
  await expect(page.getByRole("list", { name: "Recipients" })).toContainText(name);
}

/** Opens a page in a new context, so users don't share cookies or storage. */
export async function openIsolatedPage(
  browser: Browser,
  options: object = {},
): Promise<[BrowserContext, Page]> {
  const context = await browser.newContext(options);
  return [context, await context.newPage()];
}

export async function startChat(
  browser: Browser,
  harness: Harness,
  text: string,
): Promise<[BrowserContext, Visitor]> {
  const [context, page] = await openIsolatedPage(browser);
  await page.goto(`${harness.config.chat}/demo`);
  const visitor = new Visitor(page);
  await visitor.startChatWithPhone(text);
  await expect(page.locator(".meta").last()).toContainText("Sent");
  return [context, visitor];
}

export async function sendReply(page: Page, text: string): Promise<void> {
  await replyBox(page).fill(text);
  await page.keyboard.press("Control+Enter");
}

export async function expectMobileFriendly(phone: Page): Promise<void> {
  await expectAccessible(phone);
  const overflow = await phone.evaluate(() => document.documentElement.scrollWidth - window.innerWidth);
  expect(overflow).toBeLessThanOrEqual(0);
}

/** Waits for an SMS containing `marker` and returns its chat link. */
export async function waitForSmsLink(harness: Harness, marker: string, to?: string): Promise<string> {
  let link: string | undefined;
  await expect
    .poll(
      async () => {
        const texts = await harness.textMessages(to);
        link = texts.find((text) => text.includes(marker))?.match(/https?:\/\/\S+\/r\/\S+/)?.[0];
        return link;
      },
      { timeout: SMS_TIMEOUT_MS },
    )
    .toBeTruthy();
  return link ?? "";
}
