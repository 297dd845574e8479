/** The SMS consent disclosure, worded as US and Canadian carriers require. */

import type { WidgetInfo } from "@deskbell/api-client";
import { interpolate } from "./format.ts";
import { externalLink } from "./linkify.tsx";
import type { Strings } from "./strings.ts";

export function smsConsent(business: string, terms: NonNullable<WidgetInfo["text_terms"]>, strings: Strings) {
  return (
    <>
      {interpolate(strings.smsConsent, business)} {externalLink(terms.terms_url, strings.terms)},{" "}
      {externalLink(terms.privacy_url, strings.privacy)}.
    </>
  );
}
