/** Manages this browser's push subscription and its registration with the server. */

import { Problem } from "@deskbell/core/api/problem.ts";
import { api, unwrap } from "../../api/client.ts";
import { matchesServerKey, subscribe } from "../../worker/subscription.ts";
import { getPushPreference, getPushStatus, setPushPreference, updatePushPreference } from "./preference.ts";
import { currentDevice, type Device, type PushSettings, refetchPushSettings } from "./queries.ts";
import { getSyncAction } from "./subscription-sync.ts";

const WORKER_START_TIMEOUT_MS = 20_000;

/** Call from a user gesture, or the browser won't show the permission prompt. */
export async function enablePush(userId: string): Promise<void> {
  if ((await Notification.requestPermission()) !== "granted") {
    return;
  }

  await withLock(async () => {
    setPushPreference(userId, { on: true });
    const { public_key } = await fetchPushSettings();
    if (!public_key) {
      return;
    }

    const manager = await getPushManager();
    if (!manager) {
      throw new Error(
        "This browser can only notify you while Deskbell is open. Reload the page or use another browser.",
      );
    }

    // The browser would reuse the old subscription, which the server may have dropped.
    await (await manager.getSubscription())?.unsubscribe();
    await registerDevice(userId, manager, public_key);
  });
}

export function disablePush(userId: string, device: Device | undefined): Promise<void> {
  return withLock(async () => {
    if (device) {
      await removeDevice(device);
    }
    setPushPreference(userId, { on: false });
    if (device) {
      await (await (await getPushManager())?.getSubscription())?.unsubscribe();
    }
  });
}

export async function removeDevice({ id }: Device): Promise<void> {
  await api.DELETE("/api/v1/me/push/devices/{id}", { params: { path: { id } } });
  await refetchPushSettings();
}

/** Reconciles the browser's subscription with the server. Returns true if push was on and has now stopped. */
export function syncSubscription(userId: string): Promise<boolean> {
  return withLock(async () => {
    const preference = getPushPreference(userId);
    if (!preference?.on) {
      return false;
    }

    const pushSettings = await fetchPushSettings();
    const device = currentDevice(pushSettings);
    if (getPushStatus(userId) !== "on") {
      return device ? suspendDevice(userId, device) : false;
    }

    const manager = await getPushManager();
    if (!pushSettings.public_key || !manager) {
      return false;
    }

    const subscription = await manager.getSubscription();
    const endpoint =
      subscription && matchesServerKey(subscription, pushSettings.public_key) ? subscription.endpoint : null;
    const login = device ? "" : await fetchSessionId();
    const action = getSyncAction({ told: preference.told, endpoint, hasDevice: device !== undefined, login });

    if (action === "subscribe") {
      await registerDevice(userId, manager, pushSettings.public_key);
    }
    if (action === "removed") {
      setPushPreference(userId, { on: false, wasLost: true });
    }
    return action === "removed";
  });
}

/** Unregisters a device that lost permission so texts don't wait on it. It re-registers once allowed again. */
async function suspendDevice(userId: string, device: Device): Promise<true> {
  setPushPreference(userId, { on: true });
  await removeDevice(device);
  return true;
}

async function registerDevice(userId: string, manager: PushManager, publicKey: string): Promise<void> {
  const login = await fetchSessionId();
  const body = await subscribe(manager, publicKey).catch(() => {
    throw new Error(
      "Couldn't register this browser. Check your connection, turn off private browsing, and try again.",
    );
  });

  await api.PUT("/api/v1/me/push/device", { body }).catch((error: unknown) => {
    if (Problem.is(error, "too_many_devices")) {
      throw new Error("You've reached the device limit. Remove one in My notifications and try again.");
    }
    if (Problem.is(error, "push_service_unknown")) {
      throw new Error(
        "Deskbell can't send push notifications to this browser. Use Chrome, Safari, Firefox, or Edge.",
      );
    }
    throw error;
  });

  updatePushPreference(userId, { told: { login, endpoint: body.endpoint } });
  await refetchPushSettings();
}

/** Bypasses the query cache, where an in-flight request may predate the last change. */
const fetchPushSettings = () => unwrap<PushSettings>(api.GET("/api/v1/me/push"));

async function fetchSessionId(): Promise<string> {
  const { sessions } = await unwrap(api.GET("/api/v1/me/sessions"));
  return sessions.find(({ current }) => current)?.id ?? "";
}

async function getPushManager(): Promise<PushManager | undefined> {
  if (!(await navigator.serviceWorker?.getRegistration())) {
    return undefined;
  }
  const timeout = new Promise<undefined>((resolve) => setTimeout(resolve, WORKER_START_TIMEOUT_MS));
  return (await Promise.race([navigator.serviceWorker.ready, timeout]))?.pushManager;
}

/** Serializes across tabs, because a sync in the middle of a change would undo it. */
async function withLock<T>(run: () => Promise<T>): Promise<T> {
  return navigator.locks ? await navigator.locks.request("deskbell:alerts", run) : run();
}
