/** Browser sessions and common actions for the full-stack tests. */
import { randomUUID } from "node:crypto";
import type { Browser, BrowserContext, Page } from "@playwright/test";
import { devices } from "@playwright/test";
import { Visitor } from "../fixtures.ts";
import { expectAccessible } from "../panel/fixtures.ts";
import { expect, type Stage } from "./stage.ts";

export const SMS_TIMEOUT_MS = 30_000;
export const RETURN_TIMEOUT_MS = 40_000;
export const PHONE = { ...devices["Pixel 7"], viewport: { width: 360, height: 740 } };

/** Identifies a message. Put it first, because SMS previews are truncated. */
export const sign = () => randomUUID().slice(0, 8);

/** Collects browser errors, such as CSP violations and uncaught exceptions. */
export function complaintsOf(page: Page): string[] {
  const complaints: string[] = [];
  page.on("pageerror", (error) => complaints.push(String(error)));
  page.on("console", (message) => {
    // Ignore network errors, because some tests kill a server on purpose.
    if (message.type() === "error" && !/Failed to load resource|WebSocket/.test(message.text()))
      complaints.push(message.text());
  });
  return complaints;
}

export async function logIn(page: Page, stage: Stage, email = stage.scene.email): Promise<void> {
  await page.goto(stage.scene.admin);
  await page.getByLabel("Email").fill(email);
  await page.getByLabel("Password").fill(stage.scene.password);
  await page.getByRole("button", { name: "Log in", exact: true }).click();
  await expect(page.getByRole("navigation", { name: "Main" })).toBeVisible();
}

/** Opens a page in a new context, so users don't share cookies or storage. */
export async function person(browser: Browser, options: object = {}): Promise<[BrowserContext, Page]> {
  const context = await browser.newContext(options);
  return [context, await context.newPage()];
}

export async function writes(
  browser: Browser,
  stage: Stage,
  text: string,
): Promise<[BrowserContext, Visitor]> {
  const [context, page] = await person(browser);
  await page.goto(`${stage.scene.chat}/demo`);
  const visitor = new Visitor(page);
  await visitor.ask(text);
  await expect(page.locator(".meta").last()).toContainText("Sent");
  return [context, visitor];
}

export const answer = (page: Page) => page.getByRole("textbox", { name: "Reply" });
export const bubbles = (page: Page) => page.getByRole("log").locator("[class*=bubble]");

export async function says(page: Page, text: string): Promise<void> {
  await answer(page).fill(text);
  await page.keyboard.press("Control+Enter");
}

export async function expectFitForAPhone(phone: Page): Promise<void> {
  await expectAccessible(phone);
  const overhang = await phone.evaluate(() => document.documentElement.scrollWidth - window.innerWidth);
  expect(overhang).toBeLessThanOrEqual(0);
}

/** Waits for an SMS containing `marker` and returns its chat link. */
export async function linkIn(stage: Stage, mark: string): Promise<string> {
  let link: string | undefined;
  await expect
    .poll(
      async () => {
        const texts = await stage.textMessages();
        link = texts.find((text) => text.includes(mark))?.match(/https?:\/\/\S+\/r\/\S+/)?.[0];
        return link;
      },
      { timeout: SMS_TIMEOUT_MS },
    )
    .toBeTruthy();
  return link ?? "";
}
