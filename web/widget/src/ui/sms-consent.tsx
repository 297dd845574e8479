/** The SMS consent disclosures and checkbox, worded as US and Canadian carriers require. */

import type { WidgetInfo } from "@deskbell/api-client";
import { interpolate } from "./format.ts";
import { externalLink } from "./linkify.tsx";
import type { Strings } from "./strings.ts";

export function smsNotice(info: WidgetInfo | null, strings: Strings) {
  if (!info?.text_terms) return strings.texts;
  const { terms_url, privacy_url } = info.text_terms;
  const notice = info.sms_consent_required ? strings.smsDisclosures : strings.smsConsent;
  return (
    <>
      {interpolate(notice, info.business_name)} {externalLink(terms_url, strings.terms)},{" "}
      {externalLink(privacy_url, strings.privacy)}.
    </>
  );
}

/** `hasAgreed` must only be true if the visitor checked the box before. */
export function SmsCheckbox({ strings, hasAgreed }: { strings: Strings; hasAgreed: boolean }) {
  return (
    <label class="consent">
      <input type="checkbox" id="consent" aria-describedby="terms" defaultChecked={hasAgreed} />
      {strings.smsCheckbox}
    </label>
  );
}
