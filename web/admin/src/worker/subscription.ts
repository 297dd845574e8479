/** Push subscription helpers, shared by the page and the service worker. */

function decodeKey(base64url: string): Uint8Array<ArrayBuffer> {
  return Uint8Array.from(atob(base64url.replaceAll("-", "+").replaceAll("_", "/")), (char) =>
    char.charCodeAt(0),
  );
}

export function matchesServerKey(subscription: PushSubscription, publicKey: string): boolean {
  const currentKey = subscription.options.applicationServerKey;
  return currentKey !== null && new Uint8Array(currentKey).join() === decodeKey(publicKey).join();
}

/** Subscribes and returns the registration payload. A browser allows one subscription, tied to one key. */
export async function subscribe(pushManager: PushManager, publicKey: string) {
  const existing = await pushManager.getSubscription();
  if (existing && !matchesServerKey(existing, publicKey)) {
    await existing.unsubscribe();
  }
  const subscription = await pushManager.subscribe({
    userVisibleOnly: true,
    applicationServerKey: decodeKey(publicKey),
  });
  const { p256dh = "", auth = "" } = subscription.toJSON().keys ?? {};
  return { endpoint: subscription.endpoint, keys: { p256dh, auth } };
}
