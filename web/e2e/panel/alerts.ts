/** Records the sounds and browser notifications that a page triggers. */
import type { BrowserContext, Page } from "@playwright/test";

declare global {
  interface Window {
    /** "sound" for each sound, and "title: body" for each notification. */
    told: string[];
    badge: number;
    lastNotification: { onclick?: () => void };
  }
}

/** `promptResult` is the user's response to the permission prompt. */
export async function listen(
  context: BrowserContext,
  permission: NotificationPermission,
  answer: NotificationPermission = "granted",
): Promise<void> {
  await context.addInitScript(
    ([given, next]) => {
      window.told = [];
      window.AudioContext = class extends AudioContext {
        constructor() {
          super();
          window.told.push("sound");
        }
      };
      class FakeNotification {
        static permission = localStorage.getItem("permission") ?? given;
        static async requestPermission() {
          localStorage.setItem("permission", next);
          FakeNotification.permission = next;
          return next;
        }
        onclick?: () => void;
        constructor(title: string, { body }: { body: string }) {
          window.told.push(`${title}: ${body}`);
          window.lastNotification = this;
        }
        close() {}
      }
      Object.defineProperty(window, "Notification", { value: FakeNotification });
      navigator.setAppBadge = async (count = 0) => {
        window.badge = count;
      };
    },
    [permission, answer] as const,
  );
}

export const told = (page: Page) => page.evaluate(() => window.told);
