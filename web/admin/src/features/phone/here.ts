/** What each person has said about alerts in this browser, and what the browser allows. */
import { useSyncExternalStore } from "react";
import { Kept } from "../../app/kept.ts";

export interface Wish {
  on: boolean;
  /** What the server was last told: under which login, and where the push service reaches this browser. */
  told?: { login: string; endpoint: string };
  heard?: boolean;
  /** They are off, but not by a choice made here. */
  wasLost?: boolean;
  /** The test alarm that is under way: when it is due by the server's clock, when it was asked for by ours. */
  test?: { dueAt: string; askedAt: number } | undefined;
}

/** Where earlier releases kept a No, for everybody in this browser. */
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

/** `undecided`: this person was not asked. `missing`: this browser has no alerts, or not without https. */
export type Here = "on" | "off" | "undecided" | "blocked" | "missing";

export function alertsHere(userId: string): Here {
  if (!("Notification" in window && isSecureContext)) return "missing";
  const { permission } = Notification;
  if (permission === "denied") return "blocked";
  const all = wishes.all();
  const own = all.get(userId);
  if (own ? !own.on : localStorage.getItem(EARLIER) === "off") return "off";
  // What a colleague has allowed here is not this person's Yes.
  return permission === "granted" && (own || all.size === 0) ? "on" : "undecided";
}

export function useHere(userId: string): { here: Here; wish: Wish | null } {
  const here = useSyncExternalStore(follow, () => alertsHere(userId));
  const wish = useSyncExternalStore(follow, () => JSON.stringify(wishOf(userId) ?? null));
  return { here, wish: JSON.parse(wish) as Wish | null };
}

/** The permission is changed in the device's settings, so it may be another at every return. */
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
