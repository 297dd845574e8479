/** Web Push without a push service: stubs subscriptions and drives the real service worker directly. */

import { createECDH, randomBytes } from "node:crypto";
import type { BrowserContext, Page, Worker } from "@playwright/test";
import { NOTIFICATION_LOCK } from "../admin/src/worker/notification-lock.ts";

export interface FakeSubscription {
  /** Base URL. Each new subscription appends `/1`, `/2`, and so on. */
  endpoint: string;
  keys: { p256dh: string; auth: string };
}

function createFakeSubscription(endpoint = "https://fcm.googleapis.com/fcm/send/test"): FakeSubscription {
  const p256dh = createECDH("prime256v1").generateKeys("base64url");
  return { endpoint, keys: { p256dh, auth: randomBytes(16).toString("base64url") } };
}

/** Grants notification permission and stubs `pushManager`, which fails in headless Chromium. Survives reloads. */
export async function stubPushManager(
  context: BrowserContext,
  subscription = createFakeSubscription(),
): Promise<void> {
  await context.grantPermissions(["notifications"]);
  await context.addInitScript(({ endpoint, keys }) => {
    if (!("PushManager" in window)) {
      return;
    }
    const currentSubscription = () => {
      const stored = JSON.parse(localStorage.getItem("stand-in:subscription") ?? "null");
      return (
        stored && {
          endpoint: stored.endpoint,
          options: { applicationServerKey: new Uint8Array(stored.key).buffer },
          toJSON: () => ({ endpoint: stored.endpoint, expirationTime: null, keys }),
          unsubscribe: async () => localStorage.removeItem("stand-in:subscription"),
        }
      );
    };
    PushManager.prototype.getSubscription = async () => currentSubscription();
    PushManager.prototype.subscribe = async (options) => {
      const key = [...((options?.applicationServerKey ?? []) as Uint8Array)];
      const old = currentSubscription();
      if (old && new Uint8Array(old.options.applicationServerKey).join() !== key.join()) {
        throw new DOMException("there is a subscription with another key", "InvalidStateError");
      }
      if (old) {
        return old;
      }
      const count = Number(localStorage.getItem("stand-in:count")) + 1;
      localStorage.setItem("stand-in:count", String(count));
      localStorage.setItem(
        "stand-in:subscription",
        JSON.stringify({ endpoint: `${endpoint}/${count}`, key }),
      );
      return currentSubscription();
    };
  }, subscription);
}

/** Simulates the push service ending the subscription. */
export const expireSubscription = (page: Page) =>
  page.evaluate(() => localStorage.removeItem("stand-in:subscription"));

/** Delivers a decrypted push to the service worker. `page` can be any admin panel page. */
export async function deliverPush(page: Page, data: string): Promise<void> {
  await page.evaluate(() => navigator.serviceWorker.ready);
  const { origin } = new URL(page.url());
  const devtools = await page.context().newCDPSession(page);
  const registered = new Promise<string>((resolve) =>
    devtools.on("ServiceWorker.workerRegistrationUpdated", ({ registrations }) => {
      const own = registrations.find(({ scopeURL, isDeleted }) => scopeURL === `${origin}/` && !isDeleted);
      if (own) {
        resolve(own.registrationId);
      }
    }),
  );
  await devtools.send("ServiceWorker.enable");
  await devtools.send("ServiceWorker.deliverPushMessage", { origin, registrationId: await registered, data });
  await devtools.detach();
}

/** The subset of the service worker's global scope used here. */
interface WorkerScope extends EventTarget {
  registration: ServiceWorkerRegistration;
  NotificationEvent: new (type: string, init: object) => Event;
}

export async function getServiceWorker(page: Page): Promise<Worker> {
  await page.evaluate(() => navigator.serviceWorker.ready);
  const context = page.context();
  const isOwn = (worker: Worker) => worker.url() === new URL("/sw.js", page.url()).href;
  return context.serviceWorkers().filter(isOwn).at(-1) ?? context.waitForEvent("serviceworker", isOwn);
}

export function getShownNotifications(page: Page) {
  return page.evaluate(async (lock) => {
    const registration = await navigator.serviceWorker.ready;
    const notifications = await navigator.locks.request(lock, () => registration.getNotifications());
    return notifications.map((notification) => {
      const { title, body, tag, renotify, actions } = notification as Notification & {
        renotify: boolean;
        actions: { title: string }[];
      };
      return { title, body, tag, renotify, buttons: actions.map((action) => action.title) };
    });
  }, NOTIFICATION_LOCK);
}

/** Taps the notification with this tag, or its `take` or `answer` action, and waits for the worker to finish. */
export async function tapNotification(page: Page, tag: string, action = ""): Promise<void> {
  await (await getServiceWorker(page)).evaluate(
    async ({ tag, action }) => {
      const scope = globalThis as unknown as WorkerScope;
      const [notification] = await scope.registration.getNotifications({ tag });
      let done: unknown;
      const event = new scope.NotificationEvent("notificationclick", { notification, action });
      // The real `waitUntil` only works on trusted events.
      scope.dispatchEvent(Object.assign(event, { waitUntil: (work: unknown) => (done = work) }));
      await done;
    },
    { tag, action },
  );
}
