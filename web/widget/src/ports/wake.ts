/** Notices that the network or the whole computer was away: a connection may then be dead without knowing it. */

const LOOK_EVERY_MS = 10_000;
const SLEPT_MS = 40_000;
/** Browsers let the timers of a page in the background run once a minute. */
const SLEPT_IN_BACKGROUND_MS = 90_000;

export function onWake(woke: () => void): void {
  window.addEventListener("online", woke);
  let last = Date.now();
  setInterval(() => {
    const now = Date.now();
    if (now - last > (document.hidden ? SLEPT_IN_BACKGROUND_MS : SLEPT_MS)) woke();
    last = now;
  }, LOOK_EVERY_MS);
}
