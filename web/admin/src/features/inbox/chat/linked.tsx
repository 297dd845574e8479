/** Renders user text with clickable links. */
import { memo } from "react";
import { piecesOf } from "./links.ts";

const ELSEWHERE = { target: "_blank", rel: "noreferrer noopener nofollow" };

export const Linked = memo(function Linked({ text: whole }: { text: string }) {
  return piecesOf(whole).map(({ text, href }, index) => {
    if (!href) return text;
    return (
      // biome-ignore lint/suspicious/noArrayIndexKey: the pieces of a text never change places
      <a key={index} href={href} dir="ltr" {...(href.startsWith("http") && ELSEWHERE)}>
        {text}
      </a>
    );
  });
});
