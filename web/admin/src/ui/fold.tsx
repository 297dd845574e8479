/** What is rarely needed, behind a line that unfolds. */
import { type ReactNode, useState } from "react";
import styles from "./fold.module.css";
import { Icon } from "./icon.tsx";

interface Props {
  title: string;
  /** Something within has to be seen, such as a field that is wrong. */
  needed?: boolean;
  /** What is within asks the server, so it is there only while it is seen. */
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
