/** The browser's offer to install the panel. It is made once, before the page that uses it is loaded. */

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
