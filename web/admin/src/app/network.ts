/**
 * Tracks whether the server is definitely unreachable. WebSocket failures don't count, because HTTP may still work.
 */
import { useSyncExternalStore } from "react";

const listeners = new Set<() => void>();
let isLineCut = false;

function tell(): void {
  for (const listener of listeners) listener();
}

export function watchNetwork(): void {
  addEventListener("online", tell);
  addEventListener("offline", tell);
}

/** Lets the installed app report an outage while the browser still claims to be online. */
export function setLineCut(isCut: boolean): void {
  isLineCut = isCut;
  tell();
}

function follow(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

export const useIsOffline = () => useSyncExternalStore(follow, () => isLineCut || !navigator.onLine);

/** Props to spread into a menu item that needs the server. */
export const useOnlineEntry = () => useIsOffline() && { disabled: true, hint: "Offline" };
