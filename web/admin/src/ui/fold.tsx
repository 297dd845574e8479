/** A collapsible section for rarely needed content. */
import { type ReactNode, useState } from "react";
import styles from "./fold.module.css";
import { Icon } from "./icon.tsx";

interface Props {
  title: string;
  /** Keeps the section open, such as when it contains an invalid field. */
  needed?: boolean;
  /** Mounts children only while open, for content that fetches data. */
  lazy?: boolean;
  children: ReactNode;
}

export function Fold({ title, needed = false, lazy = false, children }: Props) {
  const [open, setOpen] = useState(needed);
  if (needed && !open) setOpen(true);
  return (
    <details className={styles.fold} open={open} onToggle={(event) => setOpen(event.currentTarget.open)}>
      {/* biome-ignore lint/a11y/noStaticElementInteractions: a summary is a button */}
      <summary onClick={(event) => needed && event.preventDefault()}>
        {title}
        <Icon name="next" size={16} />
      </summary>
      <div className={styles.within}>{(open || !lazy) && children}</div>
    </details>
  );
}

export function ForTheServer({ children }: { children: ReactNode }) {
  return (
    <Fold title="For your server administrator">
      <div className={styles.small}>{children}</div>
    </Fold>
  );
}
