/** Settings for texting or emailing unread replies to customers, including allowed countries. */

import { useQuery } from "@tanstack/react-query";
import { Disclosure, OperatorDetails } from "../../../ui/disclosure.tsx";
import { TextField } from "../../../ui/field.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { Section } from "../../../ui/section.tsx";
import { Switch } from "../../../ui/switch.tsx";
import { ConnectLink } from "../../connections/connect-link.tsx";
import { sendersQuery } from "../queries.ts";
import { EMAIL_NOT_CONFIGURED } from "../strings.ts";
import type { CustomerTexts } from "../types.ts";
import styles from "./form.module.css";
import type { SettingsSectionProps } from "./form.tsx";
import { TextableCountries } from "./textable-countries.tsx";
import { findFieldError } from "./validation.ts";

export const POLICY_FIELDS = [
  { field: "terms_url", label: "Terms of service URL" },
  { field: "privacy_url", label: "Privacy policy URL" },
] as const;

/** People leave out the scheme, so it's added as soon as the input looks like a hostname. */
export const toPolicyUrl = (input: string) => input.trim().replace(/^(?=[\w-]+\.)/, "https://") || null;

export function OfflineReplies(props: SettingsSectionProps) {
  const { value, set, readOnly } = props;
  const hasNoEmail = useQuery(sendersQuery).data?.can_mail === false;
  const texts = value.customer_texts;
  if (!texts) {
    return null;
  }

  return (
    <Section title="Offline replies" anchor="customers">
      <div className={styles.rows}>
        <div>
          <Switch
            label="Text unread replies"
            hint="If a customer leaves your website, we'll text them your reply with a link back to the chat."
            checked={texts.enabled}
            disabled={readOnly}
            onChange={(enabled) => set({ customer_texts: { ...texts, enabled } })}
          />
          <TermsAndCountries {...props} texts={texts} />
        </div>
        {props.stored.needs_text_terms && texts.enabled && (
          <div>
            <Switch
              label="Ask for consent with a checkbox"
              hint="Customers who enter a number are texted only if they choose “Text me about this request” or text you first. A number that your team saves needs their consent too. Carriers expect this when you register your number."
              checked={value.require_text_consent ?? false}
              disabled={readOnly}
              onChange={(require_text_consent) => set({ require_text_consent })}
            />
          </div>
        )}
        <div>
          <Switch
            label="Email unread replies"
            hint={
              hasNoEmail
                ? EMAIL_NOT_CONFIGURED
                : "If a customer can't be texted, we'll send your reply to the email address they provided."
            }
            checked={value.mail_customers ?? true}
            disabled={readOnly}
            onChange={(email_customers) => set({ mail_customers: email_customers })}
          />
          {hasNoEmail && (
            <p>
              <ConnectLink account="email" />
            </p>
          )}
        </div>
        <div>
          <Switch
            label="Acknowledge customer texts"
            hint="Customers who text your number get this reply up to once a day: “Thanks! We'll text you back.”"
            checked={value.acknowledge_texts ?? true}
            disabled={readOnly}
            onChange={(acknowledge_texts) => set({ acknowledge_texts })}
          />
        </div>
      </div>
    </Section>
  );
}

function TermsAndCountries({
  stored,
  texts,
  set,
  errors,
  readOnly,
}: SettingsSectionProps & { texts: CustomerTexts }) {
  const change = (patch: Partial<CustomerTexts>) => set({ customer_texts: { ...texts, ...patch } });
  const errorFor = (field: string) => findFieldError(errors, `customer_texts/${field}`);

  const needsTerms = stored.needs_text_terms === true && texts.enabled;
  const lacksTerms = needsTerms && POLICY_FIELDS.some(({ field }) => !stored.customer_texts?.[field]);
  const hasError = ["terms_url", "privacy_url", "countries"].some(errorFor);

  return (
    <Disclosure title="Terms, privacy, and other countries" forceOpen={lacksTerms || hasError}>
      {lacksTerms && (
        <Notice kind="warning">
          Customers who chat or call aren't asked to agree to texts until you save both URLs below.
        </Notice>
      )}
      {needsTerms && (
        <div>
          <p>US and Canadian carriers require terms of service and a privacy policy.</p>
          <OperatorDetails>
            Your Twilio 10DLC or toll-free registration must also include the “customer care” use case.
          </OperatorDetails>
        </div>
      )}
      {POLICY_FIELDS.map(({ field, label }) => (
        <TextField
          key={field}
          label={label}
          type="url"
          placeholder="https://"
          readOnly={readOnly}
          value={texts[field] ?? ""}
          error={errorFor(field)}
          onChange={({ target }) => change({ [field]: toPolicyUrl(target.value) })}
        />
      ))}
      <TextableCountries
        homeCountry={stored.country}
        selected={texts.countries}
        readOnly={readOnly}
        error={errorFor("countries")}
        onChange={(countries) => change({ countries })}
      />
    </Disclosure>
  );
}
