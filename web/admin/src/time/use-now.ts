/** Hooks that re-render as time passes. */
import { useEffect, useState, useSyncExternalStore } from "react";

const TICK_MS = 1_000;
const SLOW_TICK_MS = 20_000;
const listeners = new Set<() => void>();
let now = Date.now();
let timer: ReturnType<typeof setInterval> | undefined;

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  if (listeners.size === 1) {
    now = Date.now();
    timer = setInterval(() => {
      now = Date.now();
      for (const notify of listeners) {
        notify();
      }
    }, TICK_MS);
  }

  return () => {
    listeners.delete(listener);
    if (listeners.size === 0) {
      clearInterval(timer);
    }
  };
}

/** All timers tick together. With `select`, the component re-renders only when the selected value changes. */
export function useNowEverySecond(select = (now: number) => now): number {
  return useSyncExternalStore(subscribe, () => select(now));
}

/** For text that shows nothing finer than minutes. */
export function useNow(): number {
  const [now, setNow] = useState(() => Date.now());
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), SLOW_TICK_MS);
    return () => clearInterval(timer);
  }, []);
  return now;
}
