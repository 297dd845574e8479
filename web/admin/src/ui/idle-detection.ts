/** Idle detection. Visibility isn't enough, since a page can stay open all night. */

const IDLE_AFTER_MS = 60_000;
/** Excludes "scroll", because new messages scroll the chat automatically. */
const ACTIVITY_EVENTS = ["pointermove", "pointerdown", "keydown", "wheel"] as const;

const listeners = new Set<() => void>();
let lastActiveAt = Date.now();

function onActivity(): void {
  if (!isUserActive()) {
    markUserActive();
  }
  lastActiveAt = Date.now();
}

/** Also called for notification taps, which fire no input event on the page. */
export function markUserActive(): void {
  lastActiveAt = Date.now();
  for (const listener of listeners) {
    listener();
  }
}

for (const type of ACTIVITY_EVENTS) {
  document.addEventListener(type, onActivity, { capture: true, passive: true });
}
document.addEventListener(
  "visibilitychange",
  () => document.visibilityState === "visible" && markUserActive(),
);

export function isUserActive(): boolean {
  return document.visibilityState === "visible" && Date.now() - lastActiveAt < IDLE_AFTER_MS;
}

/** Calls `listener` when the user becomes active again. Returns an unsubscribe function. */
export function onUserReturn(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}
