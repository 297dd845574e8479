/** Formats advice that the server also prints in a terminal: `commands`, and guides such as docs/docker-compose.md. */
import { Fragment, type ReactNode } from "react";

const MARKUP = /(`[^`]+`|\bdocs\/[a-z-]+\.md)/;

export function ServerText({ text }: { text: string }) {
  return text.split(MARKUP).map((part, index) => (
    // biome-ignore lint/suspicious/noArrayIndexKey: the parts of a text never change places
    <Fragment key={index}>{index % 2 === 1 ? renderMarkup(part) : part}</Fragment>
  ));
}

function renderMarkup(part: string): ReactNode {
  if (part.startsWith("`")) {
    return <code>{part.slice(1, -1)}</code>;
  }
  return (
    <a href={part.replace(/^docs(.*)md$/, "/manual$1html")} target="_blank" rel="noreferrer">
      the manual
    </a>
  );
}
