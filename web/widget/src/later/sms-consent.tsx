/** The SMS consent disclosure, worded as US and Canadian carriers require. */
import { interpolate } from "../ui/format.ts";
import type { LaterPart } from "./contract.ts";
import { externalLink } from "./linkify.tsx";
import { STRINGS } from "./strings.ts";

export const consent: LaterPart["consent"] = (business, { terms_url, privacy_url }, locale) => {
  const strings = STRINGS[locale];
  return (
    <>
      {interpolate(strings.consent, business)} {externalLink(terms_url, strings.terms)},{" "}
      {externalLink(privacy_url, strings.privacy)}.
    </>
  );
};
