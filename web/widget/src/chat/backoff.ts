/** Reconnect delays, shared with the admin panel. */

const RECONNECT_MIN_MS = 500;
const RECONNECT_MAX_MS = 30_000;
const RESTART_SPREAD_MS = 5_000;

/** WebSocket close codes that need special handling. */
export const CLOSE = {
  policy: 1008,
  restart: 1012,
  notAllowed: 4401,
  tooSlow: 4408,
  tooMany: 4429,
} as const;

/** Exponential backoff from 500 ms to 30 s, with up to 50% jitter. */
export function backoffMs(failures: number, random: () => number): number {
  const ceiling = Math.min(RECONNECT_MAX_MS, RECONNECT_MIN_MS * 2 ** failures);
  return Math.max(RECONNECT_MIN_MS, Math.round(ceiling * (0.5 + random() / 2)));
}

/** The delay after the server closes with `code`. `failures` starts at 1. */
export function reconnectDelayMs(code: number, failures: number, random: () => number): number {
  if (code === CLOSE.restart && failures <= 1) {
    return Math.round(random() * RESTART_SPREAD_MS);
  }
  if (code === CLOSE.tooSlow && failures <= 1) {
    return 0;
  }
  if (code === CLOSE.tooMany || code === CLOSE.policy) {
    return Math.round(RECONNECT_MAX_MS * (1 + random() / 4));
  }
  return backoffMs(failures - 1, random);
}
