import type { MouseEvent } from "react";

/**
 * Ignores the second click of a double click. The first may have put another action under the pointer, such as Reopen
 * after Close, or the next row's Remove.
 */
export function onFirstClick<Target>(onClick: ((event: MouseEvent<Target>) => void) | undefined) {
  return (event: MouseEvent<Target>) => (event.detail > 1 ? event.preventDefault() : onClick?.(event));
}
