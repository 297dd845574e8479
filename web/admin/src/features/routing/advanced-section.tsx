/** Settings a small business rarely needs. Collapsed unless the URL links to them. */
import { useLocation } from "@tanstack/react-router";
import { type ReactNode, useEffect, useRef } from "react";
import { Disclosure } from "../../ui/disclosure.tsx";
import styles from "./page.module.css";

interface Props {
  title: string;
  anchor: string;
  forceOpen: boolean;
  children: ReactNode;
}

export function AdvancedSection({ title, anchor, forceOpen, children }: Props) {
  const container = useRef<HTMLDivElement>(null);
  const isLinked = useLocation({ select: ({ hash }) => hash === anchor });
  useEffect(() => {
    if (isLinked) container.current?.querySelector("details")?.setAttribute("open", "");
  }, [isLinked]);
  return (
    <div ref={container} id={anchor}>
      <Disclosure title={title} forceOpen={forceOpen}>
        <div className={styles.stack}>{children}</div>
      </Disclosure>
    </div>
  );
}
