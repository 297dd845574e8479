/** A push setup step, and the footer portal for the current step's buttons. */
import { createContext, type ReactNode, use } from "react";
import { createPortal } from "react-dom";
import { Icon } from "../../ui/icon.tsx";
import styles from "./setup-steps.module.css";

export type StepState = "done" | "open" | "ahead";

interface Props {
  title: string;
  state: StepState;
  /** A secondary button next to the title. */
  action?: ReactNode;
  children?: ReactNode;
}

export function SetupStep({ title, state, action, children }: Props) {
  return (
    <li className={styles.step} data-standing={state} aria-current={state === "open" ? "step" : undefined}>
      <span className={styles.number}>
        {state === "done" && (
          <>
            <Icon name="check" size={16} />
            <span className="unseen">Done:</span>
          </>
        )}
      </span>
      <div className={styles.content}>
        <div className={`${styles.title} flush`}>
          <h2 aria-live="polite">{title}</h2>
          {action}
        </div>
        {children}
      </div>
    </li>
  );
}

export const FooterContext = createContext<HTMLElement | null>(null);

export function StepFooter({ children }: { children: ReactNode }) {
  const container = use(FooterContext);
  return container && createPortal(children, container);
}
