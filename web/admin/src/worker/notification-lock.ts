/**
 * Keeps pages and the service worker from listing notifications while one is being shown. Chromium's
 * `getNotifications()` deletes its record of any notification that isn't on screen yet, and a tap on it then does nothing.
 */

export const NOTIFICATION_LOCK = "deskbell:notifications";
/** A suspended page may hold the lock, and must not block a push notification. */
const WAIT_MAX_MS = 1_000;

/** Runs `work` exactly once: with the lock, or without it if it isn't available in time. */
export async function withNotificationLock<T>(work: () => Promise<T>): Promise<T> {
  let started: Promise<T> | undefined;
  const start = () => (started ??= work());
  try {
    return await navigator.locks.request(
      NOTIFICATION_LOCK,
      { signal: AbortSignal.timeout(WAIT_MAX_MS) },
      start,
    );
  } catch {
    return start();
  }
}
