/** Settings a small business rarely needs. Collapsed unless the URL links to them. */
import { useLocation } from "@tanstack/react-router";
import { type ReactNode, useEffect, useRef } from "react";
import { Fold } from "../../ui/fold.tsx";
import styles from "./page.module.css";

interface Props {
  title: string;
  anchor: string;
  needed: boolean;
  children: ReactNode;
}

export function Rare({ title, anchor, needed, children }: Props) {
  const frame = useRef<HTMLDivElement>(null);
  const isSought = useLocation({ select: ({ hash }) => hash === anchor });
  useEffect(() => {
    if (isSought) frame.current?.querySelector("details")?.setAttribute("open", "");
  }, [isSought]);
  return (
    <div ref={frame} id={anchor}>
      <Fold title={title} needed={needed}>
        <div className={styles.stack}>{children}</div>
      </Fold>
    </div>
  );
}
