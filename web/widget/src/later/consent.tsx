/** The SMS consent disclosure, worded as US and Canadian carriers require. */
import { fill } from "../window/format.ts";
import type { LaterPart } from "./contract.ts";
import { link } from "./links.tsx";
import { WORDS } from "./words.ts";

export const consent: LaterPart["consent"] = (company, { terms_url, privacy_url }, locale) => {
  const words = WORDS[locale];
  return (
    <>
      {fill(words.consent, company)} {link(terms_url, words.terms)}, {link(privacy_url, words.privacy)}.
    </>
  );
};
