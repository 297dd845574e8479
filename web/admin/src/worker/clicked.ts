/** Handles taps on a notification or its action buttons. */
import { withNotificationLock } from "./notification-lock.ts";
import type { Target } from "./push.ts";
import { ask } from "./server.ts";
import { afterTake, type Claimed } from "./taken.ts";

const worker = globalThis as unknown as ServiceWorkerGlobalScope;
const PAGE_ANSWERS_MS = 500;

export async function clicked({ notification, action }: NotificationEvent): Promise<void> {
  const { path = "/inbox", chat, takeAgain } = (notification.data ?? {}) as Partial<Target>;
  if (chat && (action === "take" || takeAgain)) {
    const { title, options } = afterTake(notification.title, chat, await claim(chat));
    return withNotificationLock(() => worker.registration.showNotification(title, options));
  }
  notification.close();
  await open(action === "answer" ? `${path}#answer` : path);
}

/** Never queued, since a delayed claim would be stale. */
function claim(chat: string): Promise<Claimed> {
  return ask("POST", `/conversations/${chat}/claim`).then(
    async (answer) => ({ status: answer.status, body: await answer.json().catch(() => null) }),
    () => null,
  );
}

/** An open admin panel navigates in place, keeping its state. If it doesn't respond, it's reloaded. */
async function open(path: string): Promise<void> {
  // Sorted by most recent focus. Skip SMS link pages, which aren't the admin panel.
  const windows = await worker.clients.matchAll({ type: "window", includeUncontrolled: true });
  const panel = windows.find(({ url }) => !/^\/(r|api)\//.test(new URL(url).pathname));
  await panel?.focus().catch(() => undefined);
  if (panel && ((await goes(panel, path)) || (await panel.navigate(path).catch(() => null)))) return;
  await worker.clients.openWindow(path);
}

function goes(panel: WindowClient, path: string): Promise<boolean> {
  const { port1, port2 } = new MessageChannel();
  return new Promise((resolve) => {
    port1.onmessage = () => resolve(true);
    setTimeout(resolve, PAGE_ANSWERS_MS, false);
    panel.postMessage({ open: path }, [port2]);
  });
}
