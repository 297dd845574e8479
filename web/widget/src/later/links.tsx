/** Finds addresses and telephone numbers in a text; in an answer they can be tapped. */
import type { ComponentChildren } from "preact";
import { ltr } from "../window/links.tsx";

/** An address, or a number of seven digits or more with the letters that cling to it, as in an account or a mail address. */
const PART =
  /(https?:\/\/[^\s<>"']+[^\s<>"'.,;:!?)\]])|[\w+(.-]{0,30}\p{N}(\)?[ ./-]?\(?\p{N}){6,}([\w@]\S*)?/gu;

/** Without its signs. A date has eight digits, an account more than fifteen. */
const DIALLED = /^\+?\d{9,15}$/;
const DATE_AND_HOUR = /^\d+[./-]\d+[./-]\d+ /;

export const link = (address: string, text: string) => (
  <a href={address} target="_blank" rel="noopener noreferrer nofollow">
    {text}
  </a>
);

export function asLink(text: string, isAddress: boolean) {
  if (isAddress) return link(text, text);
  const digits = text.replace(/\(0\)|[ ()./-]/g, "");
  return DIALLED.test(digits) && !DATE_AND_HOUR.test(text) ? <a href={`tel:${digits}`}>{text}</a> : text;
}

/** Only answers get links. */
export function linked(text: string, isPlain: boolean): ComponentChildren[] {
  const parts: ComponentChildren[] = [];
  let end = 0;
  for (const match of text.matchAll(PART)) {
    const [part, address] = match;
    const shown = isPlain ? part : asLink(part, !!address);
    parts.push(text.slice(end, match.index), address ? shown : ltr(shown));
    end = match.index + part.length;
  }
  parts.push(text.slice(end));
  return parts;
}
