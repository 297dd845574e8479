/** Explains why there's no content, and what to do next. */
import type { ReactNode } from "react";
import styles from "./empty-state.module.css";

interface Props {
  title: string;
  /** The heading level. Use 1 if this is the page's only content. */
  level?: 1 | 2;
  children?: ReactNode;
}

export function EmptyState({ title, level = 2, children }: Props) {
  const Heading = `h${level}` as const;
  return (
    <div className={styles.empty}>
      <Heading className={styles.title}>{title}</Heading>
      {children}
    </div>
  );
}
