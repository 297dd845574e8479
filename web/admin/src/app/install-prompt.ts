/** Saves the browser's install prompt event, which fires once, before the page that needs it has loaded. */

interface BeforeInstallPromptEvent extends Event {
  prompt(): Promise<{ outcome: "accepted" | "dismissed" }>;
}

export const installPrompt: { event?: BeforeInstallPromptEvent | undefined } = {};

export function captureInstallPrompt(): void {
  addEventListener("beforeinstallprompt", (event) => {
    event.preventDefault();
    installPrompt.event = event as BeforeInstallPromptEvent;
  });
}
