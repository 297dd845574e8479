/** Self-updating relative times, with the exact time on hover. */
import { useEffect, useState } from "react";
import styles from "./time.module.css";
import { ago, exactly, until } from "./when.ts";

const TICK_MS = 20_000;

export function useNow(): number {
  const [now, setNow] = useState(() => Date.now());
  useEffect(() => {
    const timer = setInterval(() => setNow(Date.now()), TICK_MS);
    return () => clearInterval(timer);
  }, []);
  return now;
}

export function Ago({ at }: { at: string }) {
  const now = useNow();
  return (
    <time className={styles.time} dateTime={at} title={exactly(at)}>
      {ago(at, now)}
    </time>
  );
}

export function Until({ at }: { at: string }) {
  const now = useNow();
  return (
    <time className={styles.time} dateTime={at} title={exactly(at)}>
      {until(at, now)}
    </time>
  );
}
