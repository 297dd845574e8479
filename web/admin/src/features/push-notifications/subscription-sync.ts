/** Decides how to reconcile the browser's push subscription with the server once push is turned on. */
import type { PushPreference } from "./preference.ts";

interface SubscriptionState {
  told: PushPreference["told"];
  /** The browser's subscription endpoint, if it has one for the server's key. */
  endpoint: string | null;
  hasDevice: boolean;
  login: string;
}

/**
 * The server doesn't say why a device is missing. After a new login or a lost subscription, resubscribe. Otherwise the
 * user or the server removed the device on purpose, so it stays removed.
 */
export function getSyncAction({
  told,
  endpoint,
  hasDevice,
  login,
}: SubscriptionState): "nothing" | "subscribe" | "removed" {
  if (!told || told.endpoint !== endpoint) {
    return "subscribe";
  }
  if (hasDevice) {
    return "nothing";
  }
  return told.login === login ? "removed" : "subscribe";
}
