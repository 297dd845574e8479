/** Detects coming back online or waking from sleep, after which a socket may be dead but still look open. */

const LOOK_EVERY_MS = 10_000;
const SLEPT_MS = 40_000;
/** Browsers throttle background timers to once a minute. */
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
