/** Helpers for testing offline behavior. */

import { SEND_LOCK } from "@deskbell/core/live/state.ts";
import type { BrowserContext, Page } from "@playwright/test";
import type { FakeDb } from "../fake/admin/db.ts";
import type { FakeAdmin } from "../fake/admin/server.ts";
import { send } from "./attachment-helpers.ts";
import { expect } from "./fixtures.ts";
import { replyBox } from "./live-chat-helpers.ts";

export const messageBodies = (db: FakeDb, id: string) => db.messagesOf(id).map(({ body }) => body);

export async function sendReplies(page: Page, ...texts: string[]): Promise<void> {
  for (const text of texts) {
    await replyBox(page).fill(text);
    await send(page);
    await expect(replyBox(page)).toHaveValue("");
  }
}

/** Sends replies with the clock set back two minutes. */
export async function sendBackdatedReplies(page: Page, ...texts: string[]): Promise<void> {
  for (const text of texts) {
    await page.clock.setSystemTime(Date.now() - 120_000);
    await sendReplies(page, text);
  }
  await page.clock.setSystemTime(Date.now());
  // An attempt from before the clock jump skips the check for newer messages, so wait until it has failed.
  await page.evaluate((lock) => navigator.locks.request(lock, () => undefined), SEND_LOCK);
}

/** Opens a chat and waits until the page can work offline without a service worker. */
export async function openChat(page: Page, server: FakeAdmin, id: string): Promise<void> {
  await page.goto(`${server.url}/inbox/${id}`);
  await expect(page.getByRole("log")).toBeVisible();
  await expect
    .poll(() => page.evaluate(async () => (await indexedDB.databases()).map(({ name }) => name)))
    .toContain("deskbell");
}

export async function restoreNetwork(page: Page, server: FakeAdmin): Promise<void> {
  server.down = false;
  await page.evaluate(() => dispatchEvent(new Event("online")));
}

/** Stubs `matchMedia` because Chromium can't emulate an installed app. */
export function emulateStandaloneDisplay(context: BrowserContext): Promise<unknown> {
  return context.addInitScript(() => {
    const real = matchMedia;
    window.matchMedia = (query) => real(query === "(display-mode: standalone)" ? "all" : query);
  });
}

export const waitForServiceWorker = (page: Page) =>
  expect
    .poll(() => page.evaluate(async () => (await navigator.serviceWorker.ready).active?.state))
    .toBe("activated");

/** Serializes localStorage, sessionStorage, and IndexedDB into one string. */
export function dumpStorage(page: Page): Promise<string> {
  return page.evaluate(async () => {
    const result = <T>(request: IDBRequest<T>) =>
      new Promise<T>((resolve) => request.addEventListener("success", () => resolve(request.result)));
    const all: unknown[] = [{ ...localStorage }, { ...sessionStorage }];
    for (const { name = "" } of await indexedDB.databases()) {
      const database = await result(indexedDB.open(name));
      for (const store of Array.from(database.objectStoreNames)) {
        all.push(...(await result(database.transaction(store).objectStore(store).getAll())));
      }
      database.close();
    }
    return JSON.stringify(all);
  });
}

export async function logOut(page: Page): Promise<void> {
  await page.getByRole("button", { name: /^Dana Whitfield.*more$/ }).click();
  await page.getByRole("menuitem", { name: "Log out" }).click();
}

/** Toasts load lazily. Without a service worker, they never appear if the network drops first. */
export async function waitForToastChunk(page: Page): Promise<void> {
  const request = await page.waitForRequest(/toast-list-.*\.js$/);
  await expect.poll(() => page.evaluate((url) => import(url).then(() => true), request.url())).toBe(true);
}
