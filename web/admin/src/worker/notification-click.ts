/** Handles taps on a notification or its action buttons. */

import { apiFetch } from "./api.ts";
import { type ClaimResult, claimResultNotification } from "./claim-result-notification.ts";
import { withNotificationLock } from "./notification-lock.ts";
import type { NotificationData } from "./push-payload.ts";

const worker = globalThis as unknown as ServiceWorkerGlobalScope;
const PAGE_ACK_TIMEOUT_MS = 500;

export async function handleNotificationClick({ notification, action }: NotificationEvent): Promise<void> {
  const { path = "/inbox", chat, takeAgain } = (notification.data ?? {}) as Partial<NotificationData>;
  if (chat && (action === "take" || takeAgain)) {
    const { title, options } = claimResultNotification(notification.title, chat, await claim(chat));
    return withNotificationLock(() => worker.registration.showNotification(title, options));
  }
  notification.close();
  await openPath(action === "answer" ? `${path}#answer` : path);
}

/** Never queued, since a delayed claim would be stale. */
function claim(chat: string): Promise<ClaimResult> {
  return apiFetch("POST", `/conversations/${chat}/claim`).then(
    async (response) => ({ status: response.status, body: await response.json().catch(() => null) }),
    () => null,
  );
}

/** An open admin panel navigates in place, keeping its state. If it doesn't respond, it's reloaded. */
async function openPath(path: string): Promise<void> {
  // Sorted by most recent focus. Skip SMS link pages, which aren't the admin panel.
  const windows = await worker.clients.matchAll({ type: "window", includeUncontrolled: true });
  const client = windows.find(({ url }) => !/^\/(r|api)\//.test(new URL(url).pathname));
  await client?.focus().catch(() => undefined);
  if (
    client &&
    ((await requestNavigation(client, path)) || (await client.navigate(path).catch(() => null)))
  ) {
    return;
  }
  await worker.clients.openWindow(path);
}

function requestNavigation(client: WindowClient, path: string): Promise<boolean> {
  const { port1, port2 } = new MessageChannel();
  return new Promise((resolve) => {
    port1.onmessage = () => resolve(true);
    setTimeout(resolve, PAGE_ACK_TIMEOUT_MS, false);
    client.postMessage({ open: path }, [port2]);
  });
}
