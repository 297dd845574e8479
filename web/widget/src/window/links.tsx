/** Addresses in a text become links; everything else stays the text it is. */
import type { ComponentChildren } from "preact";

const ADDRESS = /https?:\/\/[^\s<>"']+[^\s<>"'.,;:!?)\]]/g;

export const link = (address: string, text: string) => (
  <a href={address} target="_blank" rel="noopener noreferrer nofollow">
    {text}
  </a>
);

export function linked(text: string): ComponentChildren[] {
  const parts: ComponentChildren[] = [];
  let end = 0;
  for (const match of text.matchAll(ADDRESS)) {
    const [address] = match;
    parts.push(text.slice(end, match.index), link(address, address));
    end = match.index + address.length;
  }
  parts.push(text.slice(end));
  return parts;
}
