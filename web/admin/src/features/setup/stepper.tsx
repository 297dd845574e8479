/** Shows setup progress. Available steps are clickable. */

import { Icon } from "../../ui/icon.tsx";
import styles from "./page.module.css";
import type { Progress } from "./steps.ts";
import { applicableSteps, STEP_TITLES, type Step } from "./steps.ts";

interface Props {
  step: Step;
  progress: Progress;
  onStep: ((step: Step) => void) | undefined;
}

export function Stepper({ step, progress, onStep }: Props) {
  return (
    <nav aria-label="Steps" className={styles.stepper}>
      <ol className={styles.stages}>
        {applicableSteps(progress).map((item, index) => {
          const isDone = progress[item] && item !== step;
          const isClickable =
            onStep && item !== "account" && item !== step && (item !== "test" || progress.phone);

          const mark = (
            <span className={styles.mark}>{isDone ? <Icon name="check" size={14} /> : index + 1}</span>
          );
          const title = (
            <span className={styles.title}>
              {STEP_TITLES[item]}
              {isDone && <span className="unseen">, done</span>}
            </span>
          );

          return (
            <li
              key={item}
              className={item === step ? styles.current : ""}
              aria-current={item === step ? "step" : undefined}
            >
              {isClickable ? (
                <button type="button" title={STEP_TITLES[item]} onClick={() => onStep(item)}>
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
