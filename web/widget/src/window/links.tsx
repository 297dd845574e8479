/** Finds addresses and telephone numbers in a text; everything else stays the text it is. */
import type { ComponentChildren } from "preact";
import type { LaterPart } from "../later/contract.ts";

/** An address, or a number of seven digits or more with the letters that cling to it, as in an account or a mail address. */
const PART =
  /(https?:\/\/[^\s<>"']+[^\s<>"'.,;:!?)\]])|[\w+(.-]{0,30}\p{N}(\)?[ ./-]?\(?\p{N}){6,}([\w@]\S*)?/gu;

/** In one piece, and from left to right in Arabic, too. */
const ltr = (part: ComponentChildren) => <bdi dir="ltr">{part}</bdi>;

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

/** Only what the company writes is given `asLink`. */
export function linked(text: string, asLink?: LaterPart["asLink"]): ComponentChildren[] {
  const parts: ComponentChildren[] = [];
  let end = 0;
  for (const match of text.matchAll(PART)) {
    const [part, address] = match;
    const shown = asLink?.(part, !!address) ?? part;
    parts.push(text.slice(end, match.index), address ? shown : ltr(shown));
    end = match.index + part.length;
  }
  parts.push(text.slice(end));
  return parts;
}
