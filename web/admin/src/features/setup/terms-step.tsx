/** Asks for the terms and privacy policy URLs, and offers the paragraphs that those pages need. */

import type { Me } from "@deskbell/core/api/types.ts";
import { useSuspenseQuery } from "@tanstack/react-query";
import type { FormEvent } from "react";
import { Button } from "../../ui/button.tsx";
import { CopyBox } from "../../ui/clipboard.tsx";
import { Disclosure } from "../../ui/disclosure.tsx";
import { focusFirstInvalid } from "../../ui/focus-invalid.ts";
import { Notice } from "../../ui/notice.tsx";
import { settingsQuery } from "../notifications/queries.ts";
import { siteQuery } from "../widget-settings/queries.ts";
import styles from "./page.module.css";
import { privacyParagraph, termsParagraph } from "./policy-paragraphs.ts";
import { usePolicyLinks } from "./use-policy-links.tsx";

export function TermsStep({ me, onDone }: { me: Me; onDone: () => void }) {
  const { data: settings } = useSuspenseQuery(settingsQuery);
  const { data: site } = useSuspenseQuery(siteQuery);
  const { fields, links, hasBothLinks, save, isSaving } = usePolicyLinks();

  const business = {
    name: settings.business_name,
    phone: site.emergency_phone ?? "[your phone number]",
    email: me.email,
    privacyUrl: links.privacy_url ?? "[your privacy policy URL]",
  };

  const saveAndContinue = () => save({ onSuccess: onDone, onError: () => focusFirstInvalid(document.body) });
  // Pressing Enter after the first URL mustn't skip the second.
  const submit = (event: FormEvent) => {
    event.preventDefault();
    if (hasBothLinks) {
      saveAndContinue();
    }
  };

  return (
    <form className={styles.step} onSubmit={submit} noValidate>
      {fields}
      <Disclosure title="Text to copy into those pages">
        <p>Add this to your terms of service, with the STOP and HELP sentences in bold:</p>
        <CopyBox text={termsParagraph(business)} subject="the terms paragraph" />
        <p>Add this to your privacy policy. In both, change anything that isn't true of your business.</p>
        <CopyBox text={privacyParagraph(business)} subject="the privacy paragraph" />
      </Disclosure>
      {!hasBothLinks && (
        <Notice kind="warning">
          If you skip this, customers who chat or call aren't asked to agree to texts. You can add the links
          later in Settings &gt; Replies.
        </Notice>
      )}
      <div className={styles.actions}>
        {hasBothLinks ? (
          <Button type="submit" variant="primary" busy={isSaving}>
            Continue
          </Button>
        ) : (
          <Button variant="quiet" busy={isSaving} onClick={saveAndContinue}>
            Skip for now
          </Button>
        )}
      </div>
    </form>
  );
}
