/** Whether the focused element was removed or hidden. */
export function isFocusLost(): boolean {
  const holder = document.activeElement;
  return !holder || holder === document.body || holder.getClientRects().length === 0;
}
