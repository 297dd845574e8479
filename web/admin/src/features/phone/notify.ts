/** The alerts that the open panel shows itself. They have the tag of the chat's push, so that one replaces the other. */

import type { Conversation } from "../../api/types.ts";
import { nameOf } from "../../conversations/name.ts";
import { withNotificationLock } from "../../worker/notification-lock.ts";
import { BUTTONS, ICON, type Target, tagOf } from "../../worker/push.ts";
import { alertsHere, wishOf } from "./here.ts";
import { platform } from "./platform.ts";

/** A push this young tells of the same, and replacing it would cut its sound off. */
const SAME_NEWS_MS = 5_000;

export async function notify(userId: string, chat: Conversation, body: string, open: () => void) {
  if (alertsHere(userId) !== "on") return;
  // An iPhone replaces nothing: it would show the push beside this one.
  if (platform() === "iphone" && wishOf(userId)?.told) return;
  const title = `${chat.urgent_since ? "Urgent: " : ""}${nameOf(chat)}`;
  const options = { body, tag: tagOf(chat.id), icon: ICON, silent: true };
  const registration = await navigator.serviceWorker?.getRegistration();
  if (!registration?.active) return withoutWorker(title, options, open);
  await withNotificationLock(async () => {
    const shown = await registration.getNotifications({ tag: options.tag });
    if (shown.some(({ data }) => Date.now() - ((data as Target | null)?.pushedAt ?? 0) < SAME_NEWS_MS))
      return;
    const data: Target = { path: `/inbox/${chat.id}`, chat: chat.id };
    const whole = { ...options, data, actions: chat.waiting_since ? BUTTONS : [] };
    await registration.showNotification(title, whole);
  });
}

/** A private window may have no worker. */
function withoutWorker(title: string, options: NotificationOptions, open: () => void): void {
  const notification = new Notification(title, options);
  notification.onclick = () => {
    window.focus();
    notification.close();
    open();
  };
}
