/** Detects coming back online or waking from sleep, after which a socket may be dead but still look open. */

const CHECK_INTERVAL_MS = 10_000;
const SLEEP_THRESHOLD_MS = 40_000;
/** Browsers throttle background timers to once a minute. */
const BACKGROUND_SLEEP_THRESHOLD_MS = 90_000;

export function onWake(callback: () => void): void {
  window.addEventListener("online", callback);
  let last = Date.now();
  setInterval(() => {
    const now = Date.now();
    if (now - last > (document.hidden ? BACKGROUND_SLEEP_THRESHOLD_MS : SLEEP_THRESHOLD_MS)) {
      callback();
    }
    last = now;
  }, CHECK_INTERVAL_MS);
}
