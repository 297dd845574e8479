/** Helpers for embedding addresses and phone numbers in bidirectional text. */
import type { ComponentChildren } from "preact";

/** Keeps content together and left-to-right, even in Arabic. */
export const ltr = (content: ComponentChildren) => <bdi dir="ltr">{content}</bdi>;

/** Replaces `%` with a phone number or address. The key makes screen readers reread the whole sentence on change. */
export function interpolateLtr(text: string, address: string | null | undefined) {
  const [before, after] = text.split("%");
  return (
    <span key={text + address}>
      {before}
      {ltr(address)}
      {after}
    </span>
  );
}
