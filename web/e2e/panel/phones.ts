/** Mobile device profiles and push payloads for tests. */
import { randomUUID } from "node:crypto";
import type { BrowserContext, Page } from "@playwright/test";
import { alertsOf } from "../fake/admin/alerts.ts";
import type { Desk } from "../fake/admin/desk.ts";
import { noticesOf } from "../fake/admin/notices.ts";
import type { FakeAdmin } from "../fake/admin/server.ts";
import { standInForPush } from "../push.ts";
import { PHONE } from "../website.ts";
import { expect } from "./fixtures.ts";

export const ANDROID = {
  ...PHONE,
  userAgent: "Mozilla/5.0 (Linux; Android 14; K) AppleWebKit/537.36 Chrome/140.0.0.0 Mobile Safari/537.36",
};

export const iphone = (system: string, rest = "Version/18.0 Mobile/15E148 Safari/604.1") => ({
  ...PHONE,
  userAgent: `Mozilla/5.0 (iPhone; CPU iPhone OS ${system} like Mac OS X) AppleWebKit/605.1.15 ${rest}`,
});

export const asInstalled = (context: BrowserContext) =>
  context.addInitScript(() => Object.assign(navigator, { standalone: true }));

export const linkNumber = (desk: Desk, verified = true) =>
  noticesOf(desk).recipient("Dana", "+14155552671", { user_id: desk.me.id, verified });

export const button = (page: Page, name: string) => page.getByRole("button", { name, exact: true });

export async function switchOn(page: Page, server: FakeAdmin): Promise<void> {
  await standInForPush(page.context());
  await page.goto(`${server.url}/phone`);
  await page.evaluate(() => navigator.serviceWorker.ready);
  await button(page, "Turn on").click();
  await expect(page.getByRole("heading", { name: "Push notifications are on", exact: true })).toBeVisible();
}

export function pushOf(
  { desk, url }: FakeAdmin,
  chat: string | null,
  kind = "new_chat",
  body = "My sink leaks",
) {
  const device = alertsOf(desk).devices.find(({ current }) => current)?.id ?? randomUUID();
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
