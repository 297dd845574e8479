/** The SMS consent disclosure, worded as US and Canadian carriers require. */

import type { WidgetInfo } from "@deskbell/api-client";
import { interpolate } from "./format.ts";
import { externalLink } from "./linkify.tsx";
import type { Strings } from "./strings.ts";

export function smsConsent(business: string, terms: NonNullable<WidgetInfo["text_terms"]>, words: Strings) {
  return (
    <>
      {interpolate(words.smsConsent, business)} {externalLink(terms.terms_url, words.terms)},{" "}
      {externalLink(terms.privacy_url, words.privacy)}.
    </>
  );
}
