/** Local notifications from the open admin panel. They share a tag with the chat's push, so one replaces the other. */

import type { Conversation } from "@deskbell/core/api/types.ts";
import { customerName } from "@deskbell/core/conversations/customer-name.ts";
import { withNotificationLock } from "../../worker/notification-lock.ts";
import { ACTIONS, chatTag, ICON, type NotificationData } from "../../worker/push-payload.ts";
import { platform } from "./platform.ts";
import { getPushPreference, getPushStatus } from "./preference.ts";

/** A push this recent is about the same event, and replacing it would cut off its sound. */
const DUPLICATE_WINDOW_MS = 5_000;

export async function notify(userId: string, chat: Conversation, body: string, open: () => void) {
  if (getPushStatus(userId) !== "on") {
    return;
  }
  // iOS doesn't replace notifications by tag, so it would show both.
  if (platform() === "iphone" && getPushPreference(userId)?.told) {
    return;
  }

  const title = `${chat.urgent_since ? "Urgent: " : ""}${customerName(chat)}`;
  const options = { body, tag: chatTag(chat.id), icon: ICON, silent: true };
  const registration = await navigator.serviceWorker?.getRegistration();
  if (!registration?.active) {
    return notifyWithoutWorker(title, options, open);
  }

  await withNotificationLock(async () => {
    const shown = await registration.getNotifications({ tag: options.tag });
    const wasJustPushed = shown.some(
      ({ data }) => Date.now() - ((data as NotificationData | null)?.pushedAt ?? 0) < DUPLICATE_WINDOW_MS,
    );
    if (wasJustPushed) {
      return;
    }

    const data: NotificationData = { path: `/inbox/${chat.id}`, chat: chat.id };
    const fullOptions = { ...options, data, actions: chat.waiting_since ? ACTIONS : [] };
    await registration.showNotification(title, fullOptions);
  });
}

/** Private windows may have no service worker. */
function notifyWithoutWorker(title: string, options: NotificationOptions, open: () => void): void {
  const notification = new Notification(title, options);
  notification.onclick = () => {
    window.focus();
    notification.close();
    open();
  };
}
