/** Handles `push` and `pushsubscriptionchange` events. */

import { apiFetch } from "./api.ts";
import { withNotificationLock } from "./notification-lock.ts";
import { parsePush, parseReceipt } from "./push-payload.ts";
import { subscribe } from "./subscription.ts";

const worker = globalThis as unknown as ServiceWorkerGlobalScope;

export async function handlePush(event: PushEvent & { notification?: Notification | null }): Promise<void> {
  // Safari parses declarative pushes itself, omits `event.data`, and shows its own notification unless we show one.
  const receipt =
    !event.data && event.notification ? parseReceipt(event.notification.data) : await show(event);
  if (receipt) {
    await apiFetch("POST", "/me/push/shown", receipt).catch(() => undefined);
  }
}

async function show({ data }: PushEvent) {
  const { title, options, badge, receipt } = parsePush(data?.text(), Date.now());
  await withNotificationLock(() => worker.registration.showNotification(title, options));
  if (badge !== null) {
    await worker.navigator.setAppBadge?.(badge).catch(() => undefined);
  }
  return receipt;
}

/** Only if this session still has a registered device. The page decides whether to restore a missing one. */
export async function resubscribe(): Promise<void> {
  const response = await apiFetch("GET", "/me/push");
  if (!response.ok) {
    return;
  }
  const settings = (await response.json()) as { public_key: string | null; devices: { current: boolean }[] };
  if (!settings.public_key || !settings.devices.some(({ current }) => current)) {
    return;
  }
  await apiFetch(
    "PUT",
    "/me/push/device",
    await subscribe(worker.registration.pushManager, settings.public_key),
  );
}
