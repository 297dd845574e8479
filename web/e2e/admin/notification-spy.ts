/** Records the sounds and browser notifications that a page triggers. */
import type { BrowserContext, Page } from "@playwright/test";

declare global {
  interface Window {
    /** "sound" for each sound, and "title: body" for each notification. */
    recordedNotifications: string[];
    badge: number;
    lastNotification: { onclick?: () => void };
  }
}

/** `promptResult` is the user's response to the permission prompt. */
export async function spyOnNotifications(
  context: BrowserContext,
  permission: NotificationPermission,
  promptResult: NotificationPermission = "granted",
): Promise<void> {
  await context.addInitScript(
    ([initial, next]) => {
      window.recordedNotifications = [];
      window.AudioContext = class extends AudioContext {
        constructor() {
          super();
          window.recordedNotifications.push("sound");
        }
      };
      class FakeNotification {
        static permission = localStorage.getItem("permission") ?? initial;
        static async requestPermission() {
          localStorage.setItem("permission", next);
          FakeNotification.permission = next;
          return next;
        }
        onclick?: () => void;
        constructor(title: string, { body }: { body: string }) {
          window.recordedNotifications.push(`${title}: ${body}`);
          window.lastNotification = this;
        }
        close() {}
      }
      Object.defineProperty(window, "Notification", { value: FakeNotification });
      navigator.setAppBadge = async (count = 0) => {
        window.badge = count;
      };
    },
    [permission, promptResult] as const,
  );
}

export const getNotifications = (page: Page) => page.evaluate(() => window.recordedNotifications);
