/** Bar chart of daily usage. Screen readers use the list below it instead. */
import { locale } from "../../../ui/locale.ts";
import type { Spend } from "../types.ts";
import styles from "./plot.module.css";

const STEPS = [1, 2, 5, 10, 20, 50, 100, 200, 500, 1_000, 2_000, 5_000, 10_000];
const LINES_MAX = 5;
/** A shorter axis would exaggerate a single text. */
const MOST_MIN = 4;

const DATE = { day: "numeric", month: "short", timeZone: "UTC" } as const;

interface Props {
  days: readonly Spend["days"][number][];
  onPoint: (index: number | null) => void;
}

export function Plot({ days, onPoint }: Props) {
  const most = Math.max(MOST_MIN, ...days.map(({ segments }) => segments));
  const step = STEPS.find((one) => most / one <= LINES_MAX) ?? most;
  const height = (segments: number) => `${(segments / most) * 100}%`;
  return (
    <div className={styles.plot} aria-hidden="true" onPointerLeave={() => onPoint(null)}>
      {Array.from({ length: Math.floor(most / step) + 1 }, (_, line) => line * step).map((segments) => (
        <span key={segments} className={styles.line} style={{ insetBlockEnd: height(segments) }}>
          <span>{segments}</span>
        </span>
      ))}
      {days.map(({ date, segments }, index) => (
        <div key={date} className={styles.day} onPointerEnter={() => onPoint(index)}>
          <div className={styles.bar} style={{ blockSize: height(segments) }} />
          {(days.length - 1 - index) % 7 === 0 && (
            <span className={styles.date}>{new Date(date).toLocaleDateString(locale(), DATE)}</span>
          )}
        </div>
      ))}
    </div>
  );
}
