/** Push subscription helpers, shared by the page and the service worker. */

export function keyOf(base64url: string): Uint8Array<ArrayBuffer> {
  return Uint8Array.from(atob(base64url.replaceAll("-", "+").replaceAll("_", "/")), (one) =>
    one.charCodeAt(0),
  );
}

export function isFor(subscription: PushSubscription, publicKey: string): boolean {
  const own = subscription.options.applicationServerKey;
  return own !== null && new Uint8Array(own).join() === keyOf(publicKey).join();
}

/** Subscribes and returns the registration payload. A browser allows one subscription, tied to one key. */
export async function subscribe(pushes: PushManager, publicKey: string) {
  const old = await pushes.getSubscription();
  if (old && !isFor(old, publicKey)) await old.unsubscribe();
  const made = await pushes.subscribe({ userVisibleOnly: true, applicationServerKey: keyOf(publicKey) });
  const { p256dh = "", auth = "" } = made.toJSON().keys ?? {};
  return { endpoint: made.endpoint, keys: { p256dh, auth } };
}
