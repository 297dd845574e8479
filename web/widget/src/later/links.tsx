/** Finds URLs and phone numbers in text, and links them in replies. */
import type { ComponentChildren } from "preact";
import { ltr } from "../window/links.tsx";

/** Matches a URL, or seven or more digits plus adjacent letters (as in an account number or email address). */
const PART =
  /(https?:\/\/[^\s<>"']+[^\s<>"'.,;:!?)\]])|[\w+(.-]{0,30}\p{N}(\)?[ ./-]?\(?\p{N}){6,}([\w@]\S*)?/gu;

/** Tested without punctuation. Excludes dates (8 digits) and account numbers (over 15). */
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

/** Only replies get links. */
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
