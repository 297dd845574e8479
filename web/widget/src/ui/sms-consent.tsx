/** The SMS consent disclosures, checkbox, and button, worded as US and Canadian carriers require. */

import type { WidgetInfo } from "@deskbell/api-client";
import type { ChatState } from "../chat/state.ts";
import { interpolateLtr } from "./bidi.tsx";
import { interpolate } from "./format.ts";
import { GuardedButton } from "./guarded-button.tsx";
import { externalLink } from "./linkify.tsx";
import type { Strings } from "./strings.ts";
import type { ViewProps } from "./view-props.ts";

export function smsNotice(info: WidgetInfo | null, strings: Strings) {
  if (!info?.text_terms) {
    return strings.texts;
  }
  const { terms_url, privacy_url } = info.text_terms;
  const notice = info.sms_consent_required ? strings.smsDisclosures : strings.smsConsent;
  return (
    <>
      {interpolate(notice, info.business_name)} {externalLink(terms_url, strings.terms)},{" "}
      {externalLink(privacy_url, strings.privacy)}.
    </>
  );
}

/** `hasAgreed` must only be true if the visitor has agreed to texts, now or earlier. */
export function SmsCheckbox({ strings, hasAgreed }: { strings: Strings; hasAgreed: boolean }) {
  return (
    <label class="consent">
      <input type="checkbox" id="consent" aria-describedby="terms" checked={hasAgreed} />
      {strings.smsCheckbox}
    </label>
  );
}

/** Whether the saved number lacks only the visitor's consent. */
export function canOfferTexts({ info, contact, identity, presence }: ChatState): boolean {
  return !!info?.sms_consent_required && !!contact?.sms_declined && !identity?.given && !presence?.closed;
}

/** A second chance for a visitor who overlooked the checkbox. Its wording must match, since both store the same ID. */
export function TextOffer({ state, strings, act, onDone }: ViewProps & { onDone: () => void }) {
  const phone = state.contact?.phone ?? "";
  const agree = () => {
    act.give({ phone, sms_consent: true });
    onDone();
  };

  return (
    <form class="text-offer" aria-labelledby="text-offer">
      <h3 id="text-offer">{interpolateLtr(strings.textOffer, phone)}</h3>
      <p class="terms" id="terms">
        {smsNotice(state.info, strings)}
      </p>
      <div class="row">
        <GuardedButton class="primary" aria-describedby="terms" onClick={agree}>
          {strings.smsCheckbox}
        </GuardedButton>
        <GuardedButton class="link" onClick={onDone}>
          {strings.noThanks}
        </GuardedButton>
      </div>
    </form>
  );
}
