/** Saves the browser's install prompt event, which fires once, before the page that needs it has loaded. */

export interface Offer extends Event {
  prompt(): Promise<{ outcome: "accepted" | "dismissed" }>;
}

export const installing: { offer?: Offer | undefined } = {};

export function keepInstallOffer(): void {
  addEventListener("beforeinstallprompt", (event) => {
    event.preventDefault();
    installing.offer = event as Offer;
  });
}
