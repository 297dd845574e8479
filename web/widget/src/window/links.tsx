/** Addresses and telephone numbers among words. */
import type { ComponentChildren } from "preact";

/** In one piece, and from left to right in Arabic, too. */
export const ltr = (part: ComponentChildren) => <bdi dir="ltr">{part}</bdi>;

/** Puts a number or an address in the place that the words leave for it. The key makes screen readers tell a changed sentence as a whole. */
export function around(text: string, address: string | null | undefined) {
  const [before, after] = text.split("%");
  return (
    <span key={text + address}>
      {before}
      {ltr(address)}
      {after}
    </span>
  );
}
