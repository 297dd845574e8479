import { useEffect, useRef } from "react";

const focusMessages = () => document.querySelector<HTMLElement>("[role=log]")?.focus();

/**
 * The button that opens a remove dialog is removed along with its message. After the returned function is called,
 * closing the dialog focuses the message list instead.
 */
export function useFocusAfterRemoval(): () => void {
  const isRemoved = useRef(false);
  useEffect(() => () => void (isRemoved.current && setTimeout(focusMessages)), []);

  return () => {
    isRemoved.current = true;
  };
}
