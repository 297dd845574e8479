/** Manages this browser's push subscription and its registration with the server. */
import { api, the } from "../../api/client.ts";
import { Problem } from "../../api/problem.ts";
import { isFor, subscribe } from "../../worker/subscription.ts";
import { compare } from "./compare.ts";
import { type Alerts, type Device, readAlertsAgain, thisDevice } from "./data.ts";
import { alertsHere, amendWish, keepWish, wishOf } from "./here.ts";

const WORKER_STARTS_MS = 20_000;

/** Call from a user gesture, or the browser won't show the permission prompt. */
export async function switchOn(userId: string): Promise<void> {
  if ((await Notification.requestPermission()) !== "granted") return;
  await inTurn(async () => {
    keepWish(userId, { on: true });
    const { public_key } = await readAlerts();
    if (!public_key) return;
    const pushes = await pushManager();
    if (!pushes)
      throw new Error(
        "This browser can only notify you while Deskbell is open. Reload the page or use another browser.",
      );
    // The browser would reuse the old subscription, which the server may have dropped.
    await (await pushes.getSubscription())?.unsubscribe();
    await tell(userId, pushes, public_key);
  });
}

export function switchOff(userId: string, device: Device | undefined): Promise<void> {
  return inTurn(async () => {
    if (device) await remove(device);
    keepWish(userId, { on: false });
    if (device) await (await (await pushManager())?.getSubscription())?.unsubscribe();
  });
}

export async function remove({ id }: Device): Promise<void> {
  await api.DELETE("/api/v1/me/alerts/devices/{id}", { params: { path: { id } } });
  await readAlertsAgain();
}

/** Reconciles the browser's subscription with the server. Returns true if push was on and has now stopped. */
export function keepUp(userId: string): Promise<boolean> {
  return inTurn(async () => {
    const wish = wishOf(userId);
    if (!wish?.on) return false;
    const alerts = await readAlerts();
    const device = thisDevice(alerts);
    if (alertsHere(userId) !== "on") return device ? lose(userId, device) : false;
    const pushes = await pushManager();
    if (!alerts.public_key || !pushes) return false;
    const held = await pushes.getSubscription();
    const endpoint = held && isFor(held, alerts.public_key) ? held.endpoint : null;
    const login = device ? "" : await thisLogin();
    const next = compare({ told: wish.told, endpoint, hasDevice: device !== undefined, login });
    if (next === "subscribe") await tell(userId, pushes, alerts.public_key);
    if (next === "removed") keepWish(userId, { on: false, wasLost: true });
    return next === "removed";
  });
}

/** Unregisters a device that lost permission so texts don't wait on it. It re-registers once allowed again. */
async function lose(userId: string, device: Device): Promise<true> {
  keepWish(userId, { on: true });
  await remove(device);
  return true;
}

async function tell(userId: string, pushes: PushManager, publicKey: string): Promise<void> {
  const login = await thisLogin();
  const body = await subscribe(pushes, publicKey).catch(() => {
    throw new Error(
      "Couldn't register this browser. Check your connection, turn off private browsing, and try again.",
    );
  });
  await api.PUT("/api/v1/me/alerts/device", { body }).catch((error: unknown) => {
    if (Problem.is(error, "too_many_devices"))
      throw new Error("You've reached the device limit. Remove one in My notifications and try again.");
    if (Problem.is(error, "push_service_unknown"))
      throw new Error(
        "Deskbell can't send push notifications to this browser. Use Chrome, Safari, Firefox, or Edge.",
      );
    throw error;
  });
  amendWish(userId, { told: { login, endpoint: body.endpoint } });
  await readAlertsAgain();
}

/** Bypasses the query cache, where an in-flight request may predate the last change. */
const readAlerts = () => the<Alerts>(api.GET("/api/v1/me/alerts"));

async function thisLogin(): Promise<string> {
  const { sessions } = await the(api.GET("/api/v1/me/sessions"));
  return sessions.find(({ current }) => current)?.id ?? "";
}

async function pushManager(): Promise<PushManager | undefined> {
  if (!(await navigator.serviceWorker?.getRegistration())) return undefined;
  const late = new Promise<undefined>((resolve) => setTimeout(resolve, WORKER_STARTS_MS));
  return (await Promise.race([navigator.serviceWorker.ready, late]))?.pushManager;
}

/** Serializes across tabs, because a sync in the middle of a change would undo it. */
async function inTurn<T>(run: () => Promise<T>): Promise<T> {
  return navigator.locks ? await navigator.locks.request("deskbell:alerts", run) : run();
}
