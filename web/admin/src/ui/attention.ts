/** Whether somebody is at the screen: a page can stay open and visible all night. */

/** Somebody who has touched the page within this time is looking at it. */
const WITHIN_MS = 60_000;
/** Not "scroll": a new message scrolls the chat by itself. */
const SIGNS = ["pointermove", "pointerdown", "keydown", "wheel"] as const;

const returned = new Set<() => void>();
let usedAt = Date.now();

function use(): void {
  if (!isWatched()) comeBack();
  usedAt = Date.now();
}

/** Also for a tap on an alert, which the page does not feel. */
export function comeBack(): void {
  usedAt = Date.now();
  for (const tell of returned) tell();
}

for (const sign of SIGNS) document.addEventListener(sign, use, { capture: true, passive: true });
document.addEventListener("visibilitychange", () => document.visibilityState === "visible" && comeBack());

export function isWatched(): boolean {
  return document.visibilityState === "visible" && Date.now() - usedAt < WITHIN_MS;
}

/** Calls when somebody is back at the screen, until the answer is called. */
export function onReturn(tell: () => void): () => void {
  returned.add(tell);
  return () => returned.delete(tell);
}
