/** Sounds and notifications, as the browser is asked for them. */
import type { BrowserContext, Page } from "@playwright/test";

declare global {
  interface Window {
    /** Sounds, and the notifications' words. */
    told: string[];
    badge: number;
    lastNotification: { onclick?: () => void };
  }
}

/** Notes what the browser is asked for; `answer` is what its owner says when it asks. */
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
