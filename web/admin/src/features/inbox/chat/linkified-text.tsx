/** Renders user text with clickable links. */
import { memo } from "react";
import { linkify } from "./linkify.ts";

const EXTERNAL_LINK_PROPS = { target: "_blank", rel: "noreferrer noopener nofollow" };

export const LinkifiedText = memo(function LinkifiedText({ text: source }: { text: string }) {
  return linkify(source).map(({ text, href }, index) => {
    if (!href) return text;
    return (
      // biome-ignore lint/suspicious/noArrayIndexKey: the pieces of a text never change places
      <a key={index} href={href} dir="ltr" {...(href.startsWith("http") && EXTERNAL_LINK_PROPS)}>
        {text}
      </a>
    );
  });
});
