/** Mobile device profiles and push payloads for tests. */
import { randomUUID } from "node:crypto";
import type { BrowserContext, Page } from "@playwright/test";
import { button } from "../buttons.ts";
import type { FakeDb } from "../fake/admin/db.ts";
import { noticesOf } from "../fake/admin/notice-state.ts";
import { pushStateOf } from "../fake/admin/push.ts";
import type { FakeAdmin } from "../fake/admin/server.ts";
import { stubPushManager } from "../fake-push.ts";
import { PHONE } from "../host-pages.ts";
import { expect } from "./fixtures.ts";

export const ANDROID = {
  ...PHONE,
  userAgent: "Mozilla/5.0 (Linux; Android 14; K) AppleWebKit/537.36 Chrome/140.0.0.0 Mobile Safari/537.36",
};

export const iphone = (osVersion: string, browserToken = "Version/18.0 Mobile/15E148 Safari/604.1") => ({
  ...PHONE,
  userAgent: `Mozilla/5.0 (iPhone; CPU iPhone OS ${osVersion} like Mac OS X) AppleWebKit/605.1.15 ${browserToken}`,
});

export const emulateInstalledApp = (context: BrowserContext) =>
  context.addInitScript(() => Object.assign(navigator, { standalone: true }));

export const linkNumber = (db: FakeDb, verified = true) =>
  noticesOf(db).addRecipient("Dana", "+14155552671", { user_id: db.me.id, verified });

export async function enablePush(page: Page, server: FakeAdmin): Promise<void> {
  await stubPushManager(page.context());
  await page.goto(`${server.url}/phone`);
  await page.evaluate(() => navigator.serviceWorker.ready);
  await button(page, "Turn on").click();
  await expect(page.getByRole("heading", { name: "Push notifications are on", exact: true })).toBeVisible();
}

export function buildPushPayload(
  { db, url }: FakeAdmin,
  chat: string | null,
  kind = "new_chat",
  body = "My sink leaks",
) {
  const device = pushStateOf(db).devices.find(({ current }) => current)?.id ?? randomUUID();
  const [navigate, tag] = chat
    ? [`${url}/inbox/${chat}`, `chat-${chat}`]
    : [`${url}/phone`, `deskbell-${kind}`];
  return JSON.stringify({
    web_push: 8030,
    app_badge: 3,
    notification: { title: "Ada", body, navigate, tag },
    deskbell: { delivery: randomUUID(), device, chat, kind },
  });
}
