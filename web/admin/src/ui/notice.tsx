/** An inline message. Errors are announced to screen readers. */
import type { ReactNode } from "react";
import { Icon, type IconName } from "./icon.tsx";
import styles from "./notice.module.css";

type Kind = "plain" | "good" | "warning" | "bad";

const ICONS: Record<Kind, IconName> = { plain: "info", good: "check", warning: "alert", bad: "alert" };

export function Notice({ kind = "plain", children }: { kind?: Kind; children: ReactNode }) {
  return (
    <div className={`${styles.notice} ${styles[kind]}`} role={kind === "bad" ? "alert" : undefined}>
      <Icon name={ICONS[kind]} size={18} />
      <div className={`row-text ${styles.text}`}>{children}</div>
    </div>
  );
}
