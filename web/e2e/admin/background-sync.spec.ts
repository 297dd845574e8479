/** The service worker sends queued replies while the app is closed. */

import { randomUUID } from "node:crypto";
import type { Page } from "@playwright/test";
import { NOTIFICATION_LOCK } from "../../admin/src/worker/notification-lock.ts";
import type { FakeAdmin } from "../fake/admin/server.ts";
import { FULL_BROWSER } from "../launch-options.ts";
import { expect, test } from "./fixtures.ts";
import {
  dumpStorage,
  messageBodies,
  openChat,
  sendBackdatedReplies,
  waitForServiceWorker,
} from "./offline-helpers.ts";

test.use({ launchOptions: FULL_BROWSER, serviceWorkers: "allow", permissions: ["notifications"] });

/** Queues two replies to Ada and closes the app. `sync` simulates the browser's background sync event. */
async function queueRepliesAndClose(page: Page, server: FakeAdmin) {
  const { id } = server.db.startChat("Ada", "Hello?");
  await page.addInitScript(() => {
    const { prototype } = (window as unknown as { SyncManager: { prototype: object } }).SyncManager;
    // Stub registration so the test controls when sync fires.
    Object.assign(prototype, { register: async (tag: string) => sessionStorage.setItem("sync", tag) });
  });
  await openChat(page, server, id);
  await waitForServiceWorker(page);
  const devtools = await page.context().newCDPSession(page);
  const registered = new Promise<string>((resolve) =>
    devtools.on(
      "ServiceWorker.workerRegistrationUpdated",
      ({ registrations: [first] }) => first && resolve(first.registrationId),
    ),
  );
  await devtools.send("ServiceWorker.enable");
  const registrationId = await registered;
  server.crash();
  await sendBackdatedReplies(page, "one", "two");
  await expect.poll(() => dumpStorage(page)).toMatch(/"body":"two"[^}]*"userId"/);
  const tag = String(await page.evaluate(() => sessionStorage.getItem("sync")));
  await page.goto("about:blank");
  server.down = false;
  server.requests.length = 0;
  const [worker] = page.context().serviceWorkers();
  if (!worker) {
    throw new Error("no service worker is running");
  }
  // The worker leaves sending to a visible page, and learns only later that this one is gone.
  const countPages = async () => {
    const { clients } = self as unknown as { clients: { matchAll(options: object): Promise<unknown[]> } };
    return (await clients.matchAll({ type: "window", includeUncontrolled: true })).length;
  };
  await expect.poll(() => worker.evaluate(countPages)).toBe(0);
  return {
    id,
    worker,
    sync: () =>
      devtools.send("ServiceWorker.dispatchSyncEvent", {
        origin: server.url,
        registrationId,
        tag,
        lastChance: false,
      }),
    notifications: () =>
      worker.evaluate(async (lock) => {
        const { registration } = self as unknown as { registration: ServiceWorkerRegistration };
        const shown = await navigator.locks.request(lock, () => registration.getNotifications());
        return shown.map(({ body, data }) => [body, data.path]);
      }, NOTIFICATION_LOCK),
  };
}

test("queued replies send in order and aren't resent on reopening", async ({ page, server, db }) => {
  const { id, sync } = await queueRepliesAndClose(page, server);
  await sync();
  await expect.poll(() => messageBodies(db, id)).toEqual(["Hello?", "one", "two"]);
  await openChat(page, server, id);
  await expect.poll(() => dumpStorage(page)).not.toContain("two");
  expect(messageBodies(db, id)).toEqual(["Hello?", "one", "two"]);
});

test("teammate's earlier reply blocks sending and shows a notification", async ({ page, server, db }) => {
  const { id, sync, notifications } = await queueRepliesAndClose(page, server);
  db.addLinkReply(id, "We come at 3.", "Sam");
  await sync();
  await expect
    .poll(notifications)
    .toEqual([["Sam already replied to Ada. Tap to review your reply.", `/inbox/${id}`]]);
  await openChat(page, server, id);
  await expect(page.getByText("Sam already replied: We come at 3.")).toBeVisible();
  expect(messageBodies(db, id)).toEqual(["Hello?", "We come at 3."]);
});

test("expired session shows a login notification", async ({ page, server, db }) => {
  const { id, sync, notifications } = await queueRepliesAndClose(page, server);
  db.loggedIn = false;
  await sync();
  await expect.poll(notifications).toEqual([["Log in to send your reply to Ada.", `/inbox/${id}`]]);
});

test("replies aren't sent under another user's session", async ({ page, server, db }) => {
  const { id, sync, notifications, worker } = await queueRepliesAndClose(page, server);
  db.me = { ...db.me, id: randomUUID(), name: "Ben" };
  await sync();
  await expect.poll(() => server.requests).toContain("GET /api/v1/me");
  await worker.evaluate(() => navigator.locks.request("deskbell:send", () => undefined));
  expect(messageBodies(db, id)).toEqual(["Hello?"]);
  expect(await notifications()).toEqual([]);
});

test("worker waits for the next sync while a page holds the send lock", async ({ page, server, db }) => {
  const { id, sync, worker } = await queueRepliesAndClose(page, server);
  await worker.evaluate(async () => {
    const request = navigator.locks.request.bind(navigator.locks) as (...args: unknown[]) => Promise<void>;
    // Hold the lock until the worker's attempt ends.
    const attempted = new Promise<void>((release) => {
      Object.assign(navigator.locks, { request: (...args: unknown[]) => request(...args).finally(release) });
    });
    await new Promise<void>((granted) => {
      void request("deskbell:send", { mode: "shared" }, () => {
        granted();
        return attempted;
      });
    });
  });
  await sync();
  await expect.poll(() => worker.evaluate(async () => (await navigator.locks.query()).held)).toEqual([]);
  expect(messageBodies(db, id)).toEqual(["Hello?"]);
  await sync();
  await expect.poll(() => messageBodies(db, id)).toEqual(["Hello?", "one", "two"]);
});
