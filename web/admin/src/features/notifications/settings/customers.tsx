/** Settings for texting or emailing unread replies to customers, including allowed countries. */
import { useQuery } from "@tanstack/react-query";
import { TextField } from "../../../ui/field.tsx";
import { Fold, ForTheServer } from "../../../ui/fold.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { Section } from "../../../ui/section.tsx";
import { Switch } from "../../../ui/switch.tsx";
import { sendersQuery } from "../data.ts";
import type { CustomerTexts } from "../types.ts";
import { NO_MAIL } from "../words.ts";
import { faultIn } from "./faults.ts";
import styles from "./form.module.css";
import type { Part } from "./form.tsx";
import { OtherCountries } from "./other-countries.tsx";

const PAGES = [
  { field: "terms_url", label: "Terms of service URL" },
  { field: "privacy_url", label: "Privacy policy URL" },
] as const;

export function Customers(part: Part) {
  const { value, set, readOnly } = part;
  const hasNoMail = useQuery(sendersQuery).data?.can_mail === false;
  const texts = value.customer_texts;
  if (!texts) return null;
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
          <TermsAndCountries {...part} texts={texts} />
        </div>
        <div>
          <Switch
            label="Email unread replies"
            hint={
              hasNoMail
                ? NO_MAIL
                : "If a customer can't be texted, we'll send your reply to the email address they provided."
            }
            checked={value.mail_customers ?? true}
            disabled={readOnly}
            onChange={(mail_customers) => set({ mail_customers })}
          />
          {hasNoMail && <ForTheServer>Set MAIL_URL to turn on email.</ForTheServer>}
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

function TermsAndCountries({ stored, texts, set, faults, readOnly }: Part & { texts: CustomerTexts }) {
  const change = (more: Partial<CustomerTexts>) => set({ customer_texts: { ...texts, ...more } });
  const faultOf = (field: string) => faultIn(faults, `customer_texts/${field}`);
  const needsTerms = stored.needs_text_terms === true && texts.enabled;
  const lacksTerms = needsTerms && PAGES.some(({ field }) => !stored.customer_texts?.[field]);
  const isWrong = ["terms_url", "privacy_url", "countries"].some(faultOf);
  return (
    <Fold title="Terms, privacy, and other countries" needed={lacksTerms || isWrong}>
      {lacksTerms && (
        <Notice kind="warning">Customers won't get texts until you save both URLs below.</Notice>
      )}
      {needsTerms && (
        <div>
          <p>US and Canadian carriers require terms of service and a privacy policy.</p>
          <ForTheServer>
            Your Twilio 10DLC or toll-free registration must also include the “customer care” use case.
          </ForTheServer>
        </div>
      )}
      {PAGES.map(({ field, label }) => (
        <TextField
          key={field}
          label={label}
          type="url"
          placeholder="https://"
          readOnly={readOnly}
          value={texts[field] ?? ""}
          error={faultOf(field)}
          onChange={({ target }) => change({ [field]: target.value.trim() || null })}
        />
      ))}
      <OtherCountries
        own={stored.country}
        chosen={texts.countries}
        readOnly={readOnly}
        error={faultOf("countries")}
        onChange={(countries) => change({ countries })}
      />
    </Fold>
  );
}
