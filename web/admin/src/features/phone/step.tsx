/** A push setup step, and the footer portal for the current step's buttons. */
import { createContext, type ReactNode, use } from "react";
import { createPortal } from "react-dom";
import { Icon } from "../../ui/icon.tsx";
import styles from "./steps.module.css";

export type Standing = "done" | "open" | "ahead";

interface Props {
  title: string;
  standing: Standing;
  /** A secondary button next to the title. */
  beside?: ReactNode;
  children?: ReactNode;
}

export function Step({ title, standing, beside, children }: Props) {
  return (
    <li
      className={styles.step}
      data-standing={standing}
      aria-current={standing === "open" ? "step" : undefined}
    >
      <span className={styles.number}>
        {standing === "done" && (
          <>
            <Icon name="check" size={16} />
            <span className="unseen">Done:</span>
          </>
        )}
      </span>
      <div className={styles.within}>
        <div className={`${styles.title} flush`}>
          <h2 aria-live="polite">{title}</h2>
          {beside}
        </div>
        {children}
      </div>
    </li>
  );
}

export const FootPlace = createContext<HTMLElement | null>(null);

export function Foot({ children }: { children: ReactNode }) {
  const place = use(FootPlace);
  return place && createPortal(children, place);
}
