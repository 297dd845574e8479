/** Local notifications from the open admin panel. They share a tag with the chat's push, so one replaces the other. */

import type { Conversation } from "../../api/types.ts";
import { nameOf } from "../../conversations/name.ts";
import { withNotificationLock } from "../../worker/notification-lock.ts";
import { BUTTONS, ICON, type Target, tagOf } from "../../worker/push.ts";
import { alertsHere, wishOf } from "./here.ts";
import { platform } from "./platform.ts";

/** A push this recent is about the same event, and replacing it would cut off its sound. */
const SAME_NEWS_MS = 5_000;

export async function notify(userId: string, chat: Conversation, body: string, open: () => void) {
  if (alertsHere(userId) !== "on") return;
  // iOS doesn't replace notifications by tag, so it would show both.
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

/** Private windows may have no service worker. */
function withoutWorker(title: string, options: NotificationOptions, open: () => void): void {
  const notification = new Notification(title, options);
  notification.onclick = () => {
    window.focus();
    notification.close();
    open();
  };
}
