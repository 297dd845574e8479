/** Each user's push preference in this browser, combined with the browser's permission. */
import { useSyncExternalStore } from "react";
import { LocalStore } from "../../app/local-store.ts";

export interface PushPreference {
  on: boolean;
  /** The session ID and push endpoint last registered with the server. */
  told?: { login: string; endpoint: string };
  heard?: boolean;
  /** Push was turned off from outside this browser. */
  wasLost?: boolean;
  /** The pending test. `dueAt` uses the server's clock and `askedAt` the browser's. */
  test?: { dueAt: string; askedAt: number } | undefined;
}

/** Earlier releases stored a browser-wide opt-out here. */
const LEGACY_KEY = "deskbell:notifications";

const preferences = new LocalStore<PushPreference>("deskbell:alerts:", (value) =>
  typeof (value as PushPreference | null)?.on === "boolean" ? (value as PushPreference) : null,
);
const listeners = new Set<() => void>();

export const getPushPreference = (userId: string) => preferences.all().get(userId);

export function setPushPreference(userId: string, preference: PushPreference): void {
  preferences.set(userId, preference);
  for (const listener of listeners) {
    listener();
  }
}

export function updatePushPreference(userId: string, change: Partial<PushPreference>): void {
  setPushPreference(userId, { on: true, ...getPushPreference(userId), ...change });
}

/** `undecided`: the user hasn't been asked. `missing`: the browser lacks support or the page isn't HTTPS. */
export type PushStatus = "on" | "off" | "undecided" | "blocked" | "missing";

export function getPushStatus(userId: string): PushStatus {
  if (!("Notification" in window && isSecureContext)) {
    return "missing";
  }
  const { permission } = Notification;
  if (permission === "denied") {
    return "blocked";
  }
  const all = preferences.all();
  const own = all.get(userId);
  if (own ? !own.on : localStorage.getItem(LEGACY_KEY) === "off") {
    return "off";
  }
  // Permission granted by a teammate in this browser doesn't opt this user in.
  return permission === "granted" && (own || all.size === 0) ? "on" : "undecided";
}

export function usePushStatus(userId: string): { status: PushStatus; preference: PushPreference | null } {
  const status = useSyncExternalStore(subscribe, () => getPushStatus(userId));
  const preference = useSyncExternalStore(subscribe, () => JSON.stringify(getPushPreference(userId) ?? null));
  return { status, preference: JSON.parse(preference) as PushPreference | null };
}

/** Rechecks on focus, since the permission can change in the device's settings. */
function subscribe(listener: () => void): () => void {
  const stop = preferences.subscribe(listener);
  listeners.add(listener);
  document.addEventListener("visibilitychange", listener);
  addEventListener("focus", listener);
  return () => {
    stop();
    listeners.delete(listener);
    document.removeEventListener("visibilitychange", listener);
    removeEventListener("focus", listener);
  };
}
