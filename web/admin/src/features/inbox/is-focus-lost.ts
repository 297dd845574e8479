/** Whether the focused element was removed or hidden. */
export function isFocusLost(): boolean {
  const focused = document.activeElement;
  return !focused || focused === document.body || focused.getClientRects().length === 0;
}
