/** Self-updating relative times, with the exact time on hover. */
import { useEffect, useState } from "react";
import { formatTimeAgo, formatTimestamp, formatTimeUntil } from "./format-time.ts";
import styles from "./relative-time.module.css";

const TICK_MS = 20_000;

export function useNow(): number {
  const [now, setNow] = useState(() => Date.now());
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), TICK_MS);
    return () => clearInterval(timer);
  }, []);
  return now;
}

export function TimeAgo({ at }: { at: string }) {
  const now = useNow();
  return (
    <time className={styles.time} dateTime={at} title={formatTimestamp(at)}>
      {formatTimeAgo(at, now)}
    </time>
  );
}

export function TimeUntil({ at }: { at: string }) {
  const now = useNow();
  return (
    <time className={styles.time} dateTime={at} title={formatTimestamp(at)}>
      {formatTimeUntil(at, now)}
    </time>
  );
}
