/** Push notifications in the real service worker: content and tap handling. */

import type { Page } from "@playwright/test";
import { NOTIFICATION_LOCK } from "../../admin/src/worker/notification-lock.ts";
import { button } from "../buttons.ts";
import { pushStateOf } from "../fake/admin/push.ts";
import type { FakeAdmin } from "../fake/admin/server.ts";
import {
  deliverPush,
  getServiceWorker,
  getShownNotifications,
  stubPushManager,
  tapNotification,
} from "../fake-push.ts";
import { FULL_BROWSER } from "../launch-options.ts";
import { ANDROID, buildPushPayload } from "./device-helpers.ts";
import { chatPane, expect, test } from "./fixtures.ts";
import { replyBox } from "./live-chat-helpers.ts";

test.use({ launchOptions: FULL_BROWSER, serviceWorkers: "allow", ...ANDROID });
test.beforeEach(({ context }) => stubPushManager(context));

const bodies = async (page: Page) => (await getShownNotifications(page)).map(({ body }) => body);

async function pushNewChat(page: Page, server: FakeAdmin, chat: string): Promise<void> {
  await deliverPush(page, buildPushPayload(server, chat));
  await expect.poll(() => bodies(page)).toEqual(["My sink leaks"]);
}

/** The worker reloads a page that doesn't respond within 500 ms, which can happen on a busy machine. */
async function extendWorkerTimeouts(page: Page): Promise<void> {
  await (await getServiceWorker(page)).evaluate(() => {
    const real = setTimeout;
    const slow = (run: () => void, ms: number, ...rest: []) => real(run, ms * 60, ...rest);
    Object.assign(globalThis, { setTimeout: slow });
  });
}

test("each push is shown, replaces the chat's previous notification, and is acknowledged", {
  tag: "@quick",
}, async ({ page, server, db }) => {
  const { id } = db.startChat("Ada", "My sink leaks");
  await page.goto(server.url);
  await pushNewChat(page, server, id);
  const notification = { title: "Ada", tag: `chat-${id}` };
  expect(await getShownNotifications(page)).toMatchObject([
    { ...notification, renotify: true, buttons: ["Claim", "Reply"] },
  ]);
  await expect
    .poll(() => pushStateOf(db).shown)
    .toEqual([{ delivery: expect.any(String), device: expect.any(String) }]);
  await deliverPush(page, buildPushPayload(server, id, "chat_taken", "Sam has it"));
  await expect
    .poll(() => getShownNotifications(page))
    .toEqual([{ ...notification, body: "Sam has it", renotify: false, buttons: [] }]);
  expect(server.requests, "the CSP allows the icon").toContain("GET /icon-192.png");
  await deliverPush(page, "{broken");
  await expect.poll(() => bodies(page)).toContain("Tap to open Deskbell.");
});

test("pushes that arrive while a page lists notifications stay tappable", async ({ page, server, db }) => {
  await page.goto(server.url);
  await page.evaluate(async (lock) => {
    const registration = await navigator.serviceWorker.ready;
    const list = (): unknown =>
      navigator.locks.request(lock, () => registration.getNotifications()).then(list);
    list();
  }, NOTIFICATION_LOCK);
  for (let count = 1; count <= 8; count += 1) {
    await deliverPush(page, buildPushPayload(server, crypto.randomUUID()));
    await expect.poll(() => pushStateOf(db).shown).toHaveLength(count);
  }
  expect(await getShownNotifications(page)).toHaveLength(8);
});

test("push is shown even if a page never releases the notification lock", async ({ page, server, db }) => {
  await page.goto(server.url);
  await page.evaluate(
    (lock) => void navigator.locks.request(lock, () => new Promise(() => {})),
    NOTIFICATION_LOCK,
  );
  await deliverPush(page, buildPushPayload(server, crypto.randomUUID()));
  await expect.poll(() => pushStateOf(db).shown).toHaveLength(1);
});

test("tap opens the chat without a reload, Reply focuses the field, and drafts survive", async ({
  page,
  server,
  db,
}) => {
  const ada = db.startChat("Ada", "My sink leaks").id;
  const ben = db.startChat("Ben", "Hello").id;
  const loaded = page.waitForResponse(/\/local-notification-.*js/);
  await page.goto(`${server.url}/inbox/${ben}`);
  await replyBox(page).fill("Half a thou");
  await loaded;
  await extendWorkerTimeouts(page);
  await pushNewChat(page, server, ada);
  await tapNotification(page, `chat-${ada}`);
  await expect(chatPane(page).locator("h1")).toHaveText("Ada");
  await expect.poll(() => bodies(page)).toEqual([]);
  await pushNewChat(page, server, ben);
  await tapNotification(page, `chat-${ben}`, "answer");
  await expect(replyBox(page)).toHaveValue("Half a thou");
  await expect(replyBox(page)).toBeFocused();
  await expect(page).toHaveURL(`${server.url}/inbox/${ben}`);
  expect(
    server.requests.filter((request) => request.startsWith("GET /inbox")),
    "the page didn't reload",
  ).toHaveLength(1);
});

test("tap while logged out opens the chat after login", async ({ page, server, db }) => {
  const { id } = db.startChat("Ada", "My sink leaks");
  db.loggedIn = false;
  await page.goto(`${server.url}/login`);
  await getServiceWorker(page);
  await page.reload();
  await pushNewChat(page, server, id);
  await tapNotification(page, `chat-${id}`);
  await expect(page).toHaveURL(/next=/);
  await page.getByLabel("Email").fill(db.me.email);
  await page.getByLabel("Password").fill(db.password);
  await button(page, "Log in").click();
  await expect(chatPane(page).locator("h1")).toHaveText("Ada");
});

test("Claim reports the assignee and offers a retry when offline", async ({ page, server, db }) => {
  const { id } = db.startChat("Ada", "My sink leaks");
  await page.goto(`${server.url}/team`);
  await pushNewChat(page, server, id);
  server.down = true;
  await tapNotification(page, `chat-${id}`, "take");
  await expect
    .poll(() => bodies(page))
    .toEqual(["Couldn't claim this chat while offline. Tap to try again."]);
  server.down = false;
  await tapNotification(page, `chat-${id}`);
  await expect.poll(() => bodies(page)).toEqual(["You claimed this chat."]);
  expect(db.find(id).assignee?.id).toBe(db.me.id);
  db.update(id, { assignee: db.teammate });
  await pushNewChat(page, server, id);
  await tapNotification(page, `chat-${id}`, "take");
  await expect.poll(() => bodies(page)).toEqual(["Luis Ortega has already claimed this chat."]);
  await expect(page).toHaveURL(/\/team$/);
});

test("open page notifies through the worker, and the push replaces it", async ({ page, server, db }) => {
  await page.goto(server.url);
  await getServiceWorker(page);
  await expect.poll(() => db.live.connections).toBe(1);
  const { id } = db.startChat("Ada", "Hello?");
  await expect.poll(() => getShownNotifications(page)).toMatchObject([{ body: "Hello?", tag: `chat-${id}` }]);
  await pushNewChat(page, server, id);
});

test("seen frame is resent on open, tap, tab focus, and reconnect", async ({ page, server, db }) => {
  const { id } = db.startChat("Ada", "My sink leaks");
  db.markSeenByAgent(id, 1);
  const expectSeenFrame = async () => {
    await expect.poll(() => db.live.received).toContainEqual({ type: "seen", conversation_id: id, seq: 1 });
    db.live.received = [];
  };
  await page.goto(`${server.url}/inbox/${id}`);
  await expectSeenFrame();
  await pushNewChat(page, server, id);
  db.live.received = [];
  await tapNotification(page, `chat-${id}`);
  await expectSeenFrame();
  await page.evaluate(() => document.dispatchEvent(new Event("visibilitychange")));
  await expectSeenFrame();
  db.live.terminateAll();
  await expectSeenFrame();
});

test("changed subscription is uploaded only for a registered device", async ({ page, server, db }) => {
  await page.goto(server.url);
  const worker = await getServiceWorker(page);
  const fresh = { endpoint: "https://fcm.googleapis.com/fcm/send/new", keys: { p256dh: "p", auth: "a" } };
  const change = () =>
    worker.evaluate(async (subscription) => {
      PushManager.prototype.subscribe = async () =>
        ({ ...subscription, toJSON: () => subscription }) as unknown as PushSubscription;
      let done: unknown;
      dispatchEvent(
        Object.assign(new Event("pushsubscriptionchange"), { waitUntil: (work: unknown) => (done = work) }),
      );
      await done;
    }, fresh);
  await change();
  expect(pushStateOf(db).subscriptions).toEqual([]);
  pushStateOf(db).addDevice("Android phone", { current: true });
  await change();
  expect(pushStateOf(db).subscriptions).toEqual([fresh]);
});
