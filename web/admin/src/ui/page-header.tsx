/** A page's heading, description, and actions. Also sets the document title. */
import type { ReactNode } from "react";
import styles from "./page-header.module.css";
import { usePageTitle } from "./page-title.ts";

interface Props {
  title: string;
  text?: ReactNode;
  /** A back link, shown before the title. */
  back?: ReactNode;
  actions?: ReactNode;
}

export function PageHeader({ title, text, back, actions }: Props) {
  usePageTitle(title);
  return (
    <header className={styles.header}>
      {back && <span className={styles.back}>{back}</span>}
      <div className={styles.textBlock}>
        <h1>{title}</h1>
        {text && <p className={styles.text}>{text}</p>}
      </div>
      {actions}
    </header>
  );
}
