/** Idle detection. Visibility isn't enough, since a page can stay open all night. */

const WITHIN_MS = 60_000;
/** Excludes "scroll", because new messages scroll the chat automatically. */
const SIGNS = ["pointermove", "pointerdown", "keydown", "wheel"] as const;

const returned = new Set<() => void>();
let usedAt = Date.now();

function use(): void {
  if (!isWatched()) comeBack();
  usedAt = Date.now();
}

/** Also called for notification taps, which fire no input event on the page. */
export function comeBack(): void {
  usedAt = Date.now();
  for (const tell of returned) tell();
}

for (const sign of SIGNS) document.addEventListener(sign, use, { capture: true, passive: true });
document.addEventListener("visibilitychange", () => document.visibilityState === "visible" && comeBack());

export function isWatched(): boolean {
  return document.visibilityState === "visible" && Date.now() - usedAt < WITHIN_MS;
}

/** Calls `listener` when the user becomes active again. Returns an unsubscribe function. */
export function onReturn(tell: () => void): () => void {
  returned.add(tell);
  return () => returned.delete(tell);
}
