/** Self-updating relative times, with the exact time on hover. */

import { formatTimeAgo, formatTimestamp, formatTimeUntil } from "@deskbell/core/time/format.ts";
import { useNow } from "../time/use-now.ts";
import styles from "./relative-time.module.css";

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
