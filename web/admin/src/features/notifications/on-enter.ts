/** Key handler for inputs that are inside the settings form but aren't settings. */
import type { KeyboardEvent } from "react";

/** Calls `run` on Enter instead of submitting the form. */
export function onEnter(run?: () => void) {
  return (event: KeyboardEvent) => {
    if (event.key !== "Enter" || event.nativeEvent.isComposing) {
      return;
    }
    event.preventDefault();
    run?.();
  };
}
