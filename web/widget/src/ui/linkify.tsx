/** Finds URLs and phone numbers in text, and links them in replies. */
import type { ComponentChildren } from "preact";
import { ltr } from "./bidi.tsx";

/** Matches a URL, or seven or more digits plus adjacent letters (as in an account number or email address). */
const URL_OR_NUMBER =
  /(https?:\/\/[^\s<>"']+[^\s<>"'.,;:!?)\]])|[\w+(.-]{0,30}\p{N}(\)?[ ./-]?\(?\p{N}){6,}([\w@]\S*)?/gu;

/** Tested without punctuation. Excludes dates (8 digits) and account numbers (over 15). */
const DIALABLE = /^\+?\d{9,15}$/;
const DATE_AND_HOUR = /^\d+[./-]\d+[./-]\d+ /;

export const externalLink = (url: string, text: string) => (
  <a href={url} target="_blank" rel="noopener noreferrer nofollow">
    {text}
  </a>
);

function asLink(text: string, isUrl: boolean) {
  if (isUrl) return externalLink(text, text);
  const digits = text.replace(/\(0\)|[ ()./-]/g, "");
  return DIALABLE.test(digits) && !DATE_AND_HOUR.test(text) ? <a href={`tel:${digits}`}>{text}</a> : text;
}

/** Isolates numbers as left-to-right text. Unless `isPlain`, also links phone numbers and URLs. */
export function linkify(text: string, isPlain: boolean): ComponentChildren[] {
  const parts: ComponentChildren[] = [];
  let end = 0;
  for (const match of text.matchAll(URL_OR_NUMBER)) {
    const [part, url] = match;
    const node = isPlain ? part : asLink(part, !!url);
    parts.push(text.slice(end, match.index), url ? node : ltr(node));
    end = match.index + part.length;
  }
  parts.push(text.slice(end));
  return parts;
}
