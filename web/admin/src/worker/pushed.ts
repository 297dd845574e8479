/** Handles `push` and `pushsubscriptionchange` events. */
import { withNotificationLock } from "./notification-lock.ts";
import { readPush, receiptOf } from "./push.ts";
import { ask } from "./server.ts";
import { subscribe } from "./subscription.ts";

const worker = globalThis as unknown as ServiceWorkerGlobalScope;

export async function pushed(event: PushEvent & { notification?: Notification | null }): Promise<void> {
  // Safari parses declarative pushes itself, omits `event.data`, and shows its own notification unless we show one.
  const receipt = !event.data && event.notification ? receiptOf(event.notification.data) : await show(event);
  if (receipt) await ask("POST", "/me/alerts/shown", receipt).catch(() => undefined);
}

async function show({ data }: PushEvent) {
  const { title, options, badge, receipt } = readPush(data?.text(), Date.now());
  await withNotificationLock(() => worker.registration.showNotification(title, options));
  if (badge !== null) await worker.navigator.setAppBadge?.(badge).catch(() => undefined);
  return receipt;
}

/** Only if this session still has a registered device. The page decides whether to restore a missing one. */
export async function resubscribe(): Promise<void> {
  const answer = await ask("GET", "/me/alerts");
  if (!answer.ok) return;
  const alerts = (await answer.json()) as { public_key: string | null; devices: { current: boolean }[] };
  if (!alerts.public_key || !alerts.devices.some(({ current }) => current)) return;
  await ask("PUT", "/me/alerts/device", await subscribe(worker.registration.pushManager, alerts.public_key));
}
