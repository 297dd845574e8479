/** Shows setup progress. Available steps are clickable. */
import { Icon } from "../../ui/icon.tsx";
import styles from "./page.module.css";
import { STEP_TITLES, STEPS, type Step } from "./steps.ts";

interface Props {
  step: Step;
  hasPhone: boolean;
  onStep: ((step: Step) => void) | undefined;
}

export function Stages({ step, hasPhone, onStep }: Props) {
  const at = STEPS.indexOf(step);
  return (
    <nav aria-label="Steps">
      <ol className={styles.stages}>
        {STEPS.map((one, index) => {
          const isDone = index < at;
          const canGo = onStep && one !== "account" && one !== step && (one !== "test" || hasPhone);
          const mark = (
            <span className={styles.mark}>{isDone ? <Icon name="check" size={14} /> : index + 1}</span>
          );
          const title = <span className={styles.title}>{STEP_TITLES[one]}</span>;
          return (
            <li
              key={one}
              className={one === step ? styles.now : ""}
              aria-current={one === step ? "step" : undefined}
            >
              {canGo ? (
                <button type="button" onClick={() => onStep(one)}>
                  {mark}
                  {title}
                </button>
              ) : (
                <span>
                  {mark}
                  {title}
                </span>
              )}
            </li>
          );
        })}
      </ol>
    </nav>
  );
}
