/** A button that a double tap can't hit, for actions that send something as soon as they're tapped. */
import type { ComponentChildren, TargetedEvent } from "preact";
import { useLayoutEffect, useState } from "preact/hooks";

const DOUBLE_TAP_MS = 700;

interface Props {
  class: string;
  "aria-describedby"?: string;
  onClick: () => void;
  children: ComponentChildren;
}

/** Briefly disabled after it appears, perhaps under a finger, and after each tap. */
export function GuardedButton({ onClick, children, ...props }: Props) {
  const [isReady, setIsReady] = useState(false);
  useLayoutEffect(() => {
    const timer = setTimeout(() => setIsReady(true), DOUBLE_TAP_MS);
    return () => clearTimeout(timer);
  }, [isReady]);

  const tap = ({ currentTarget }: TargetedEvent<HTMLElement>) => {
    // A disabled button would drop keyboard focus onto the host page.
    if (currentTarget.matches(":focus-visible")) {
      currentTarget.closest(".panel")?.querySelector<HTMLElement>(".composer textarea")?.focus();
    }
    setIsReady(false);
    onClick();
  };
  return (
    <button {...props} type="button" disabled={!isReady} onClick={tap}>
      {children}
    </button>
  );
}
