/** A collapsible section for rarely needed content. */
import { type ReactNode, useState } from "react";
import styles from "./disclosure.module.css";
import { Icon } from "./icon.tsx";
import { ServerText } from "./server-text.tsx";

interface Props {
  title: string;
  /** Opens the section when it becomes true. The user can still close it. */
  defaultOpen?: boolean;
  /** Keeps the section open, such as when it contains an invalid field. */
  forceOpen?: boolean;
  /** Mounts children only while open, for content that fetches data. */
  lazy?: boolean;
  onToggle?: (open: boolean) => void;
  children: ReactNode;
}

export function Disclosure({
  title,
  defaultOpen = false,
  forceOpen = false,
  lazy = false,
  onToggle,
  children,
}: Props) {
  const [open, setOpen] = useState(defaultOpen);
  const [previousDefault, setPreviousDefault] = useState(defaultOpen);

  if (defaultOpen !== previousDefault) {
    setPreviousDefault(defaultOpen);
    if (defaultOpen) {
      setOpen(true);
    }
  }
  if (forceOpen && !open) {
    setOpen(true);
  }

  return (
    <details
      className={styles.disclosure}
      open={open}
      onToggle={({ currentTarget }) => {
        setOpen(currentTarget.open);
        onToggle?.(currentTarget.open);
      }}
    >
      {/* biome-ignore lint/a11y/noStaticElementInteractions: a summary is a button */}
      <summary onClick={(event) => forceOpen && event.preventDefault()}>
        {title}
        <Icon name="next" size={16} />
      </summary>
      <div className={styles.content}>{(open || !lazy) && children}</div>
    </details>
  );
}

export function OperatorDetails({ children }: { children: ReactNode }) {
  return (
    <Disclosure title="Technical details">
      <div className={styles.small}>
        {typeof children === "string" ? <ServerText text={children} /> : children}
      </div>
    </Disclosure>
  );
}
