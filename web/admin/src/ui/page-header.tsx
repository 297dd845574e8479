/** The heading of a page, what it is for, and what can be done there. The document is named after it. */
import type { ReactNode } from "react";
import styles from "./page-header.module.css";
import { usePageTitle } from "./page-title.ts";

interface Props {
  title: string;
  text?: ReactNode;
  /** The way back, before the title. */
  back?: ReactNode;
  actions?: ReactNode;
}

export function PageHeader({ title, text, back, actions }: Props) {
  usePageTitle(title);
  return (
    <header className={styles.header}>
      {back && <span className={styles.back}>{back}</span>}
      <div className={styles.words}>
        <h1>{title}</h1>
        {text && <p className={styles.text}>{text}</p>}
      </div>
      {actions}
    </header>
  );
}
