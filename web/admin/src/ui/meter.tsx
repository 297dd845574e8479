/** Shows usage against a limit. */
import { Meter as Base } from "@base-ui/react/meter";
import styles from "./meter.module.css";

interface Props {
  label: string;
  value: number;
  max: number;
  /** The formatted value. */
  text: string;
}

const WARNING_RATIO = 0.8;

export function Meter({ label, value, max, text }: Props) {
  const ratio = max > 0 ? value / max : 1;
  const tone = toneClass(ratio);

  return (
    <Base.Root
      className={`${styles.meter} ${tone}`}
      value={Math.min(value, max)}
      max={Math.max(max, 1)}
      getAriaValueText={() => text}
    >
      <div className={styles.textBlock}>
        <Base.Label>{label}</Base.Label>
        <span className={styles.text} aria-hidden="true">
          {text}
        </span>
      </div>
      <Base.Track className={styles.track}>
        <Base.Indicator className={styles.bar} />
      </Base.Track>
    </Base.Root>
  );
}

function toneClass(ratio: number) {
  if (ratio >= 1) {
    return styles.full;
  }
  return ratio >= WARNING_RATIO ? styles.warning : "";
}
