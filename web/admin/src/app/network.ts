/** Whether the server is out of reach for certain. A socket that fails proves nothing: requests may still get through. */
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

/** The installed app also knows of a network that is there and carries nothing. */
export function setLineCut(isCut: boolean): void {
  isLineCut = isCut;
  tell();
}

function follow(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

export const useIsOffline = () => useSyncExternalStore(follow, () => isLineCut || !navigator.onLine);

/** To be spread into a menu's entry that needs the server. */
export const useOnlineEntry = () => useIsOffline() && { disabled: true, hint: "Offline" };
