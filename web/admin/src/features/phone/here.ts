/** Each user's push preference in this browser, combined with the browser's permission. */
import { useSyncExternalStore } from "react";
import { Kept } from "../../app/kept.ts";

export interface Wish {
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
const EARLIER = "deskbell:notifications";

const wishes = new Kept<Wish>("deskbell:alerts:", (value) =>
  typeof (value as Wish | null)?.on === "boolean" ? (value as Wish) : null,
);
const listeners = new Set<() => void>();

export const wishOf = (userId: string) => wishes.all().get(userId);

export function keepWish(userId: string, wish: Wish): void {
  wishes.keep(userId, wish);
  for (const listener of listeners) listener();
}

export function amendWish(userId: string, change: Partial<Wish>): void {
  keepWish(userId, { on: true, ...wishOf(userId), ...change });
}

/** `undecided`: the user hasn't been asked. `missing`: the browser lacks support or the page isn't HTTPS. */
export type Here = "on" | "off" | "undecided" | "blocked" | "missing";

export function alertsHere(userId: string): Here {
  if (!("Notification" in window && isSecureContext)) return "missing";
  const { permission } = Notification;
  if (permission === "denied") return "blocked";
  const all = wishes.all();
  const own = all.get(userId);
  if (own ? !own.on : localStorage.getItem(EARLIER) === "off") return "off";
  // Permission granted by a teammate in this browser doesn't opt this user in.
  return permission === "granted" && (own || all.size === 0) ? "on" : "undecided";
}

export function useHere(userId: string): { here: Here; wish: Wish | null } {
  const here = useSyncExternalStore(follow, () => alertsHere(userId));
  const wish = useSyncExternalStore(follow, () => JSON.stringify(wishOf(userId) ?? null));
  return { here, wish: JSON.parse(wish) as Wish | null };
}

/** Rechecks on focus, since the permission can change in the device's settings. */
function follow(listener: () => void): () => void {
  const stop = wishes.follow(listener);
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
