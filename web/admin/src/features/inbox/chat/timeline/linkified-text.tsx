/** Renders user text with clickable links. */

import { linkify } from "@deskbell/core/conversations/linkify.ts";
import { memo } from "react";

const EXTERNAL_LINK_PROPS = { target: "_blank", rel: "noreferrer noopener nofollow" };

export const LinkifiedText = memo(function LinkifiedText({ text: source }: { text: string }) {
  return linkify(source).map(({ text, href }, index) => {
    if (!href) {
      return text;
    }
    return (
      // biome-ignore lint/suspicious/noArrayIndexKey: the pieces of a text never change places
      <a key={index} href={href} dir="ltr" {...(href.startsWith("http") && EXTERNAL_LINK_PROPS)}>
        {text}
      </a>
    );
  });
});
