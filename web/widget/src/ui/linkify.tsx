/** Renders message text with links, and keeps numbers readable in right-to-left text. */
import type { ComponentChildren } from "preact";
import { findLinks } from "../../../links/find-links.ts";
import { ltr } from "./bidi.tsx";

/** Seven or more digits plus adjacent letters, as in an account number. */
const LONG_NUMBER = /([\w+(.-]{0,30}\p{N}(?:\)?[ ./-]?\(?\p{N}){6,}(?:[\w@]\S*)?)/u;

export const externalLink = (url: string, text: string) => (
  <a href={url} target="_blank" rel="noopener noreferrer nofollow">
    {text}
  </a>
);

export function isolateNumbers(text: string): ComponentChildren[] {
  return text.split(LONG_NUMBER).map((part, index) => (index % 2 ? ltr(part) : part));
}

export function linkify(message: string): ComponentChildren[] {
  return findLinks(message).map(({ text, href }) => {
    if (!href) {
      return isolateNumbers(text);
    }
    return href.startsWith("http") ? externalLink(href, text) : ltr(<a href={href}>{text}</a>);
  });
}
