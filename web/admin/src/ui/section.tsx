/** A page section with a heading. */
import { type ReactNode, useId } from "react";
import styles from "./section.module.css";

interface Props {
  title: string;
  /** The URL fragment that links to this section. */
  anchor?: string | undefined;
  text?: ReactNode;
  /** A status shown next to the heading. */
  badge?: ReactNode;
  actions?: ReactNode;
  children: ReactNode;
}

export function Section({ title, anchor, text, badge, actions, children }: Props) {
  const id = useId();
  return (
    <section id={anchor} className={styles.section} aria-labelledby={id}>
      <header className={`${styles.header} flush`}>
        <div>
          <div className={styles.title}>
            <h2 id={id}>{title}</h2>
            {badge}
          </div>
          {text && <p className={styles.text}>{text}</p>}
        </div>
        {actions}
      </header>
      {children}
    </section>
  );
}
