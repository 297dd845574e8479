/**
 * Tracks whether the server is definitely unreachable. WebSocket failures don't count, because HTTP may still work.
 */
import { useSyncExternalStore } from "react";

const listeners = new Set<() => void>();
let isUnreachable = false;

function notify(): void {
  for (const listener of listeners) {
    listener();
  }
}

export function watchNetwork(): void {
  addEventListener("online", notify);
  addEventListener("offline", notify);
}

/** Lets the installed app report an outage while the browser still claims to be online. */
export function setServerUnreachable(value: boolean): void {
  isUnreachable = value;
  notify();
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

export const useIsOffline = () => useSyncExternalStore(subscribe, () => isUnreachable || !navigator.onLine);

/** Props to spread into a menu item that needs the server. */
export const useDisabledWhenOffline = () => useIsOffline() && { disabled: true, hint: "Offline" };
