/** Whether answers are texted or mailed to customers who have not read them, to which countries, and how many a day. */

import { useQuery } from "@tanstack/react-query";
import { TextField } from "../../../ui/field.tsx";
import { Notice } from "../../../ui/notice.tsx";
import { Switch } from "../../../ui/switch.tsx";
import { sendersQuery } from "../data.ts";
import type { CustomerTexts, Settings } from "../types.ts";
import { useDraft } from "./draft.ts";
import { capFault } from "./limits.tsx";
import { OtherCountries } from "./other-countries.tsx";
import styles from "./settings-card.module.css";
import { SettingsCard } from "./settings-card.tsx";

const PAGES = [
  { field: "terms_url", label: "Web address of your terms" },
  { field: "privacy_url", label: "Web address of your privacy policy" },
] as const;

export function Customers({ settings, readOnly }: { settings: Settings; readOnly: boolean }) {
  const draft = useDraft(settings);
  const { data: senders } = useQuery(sendersQuery);
  const texts = draft.value.customer_texts;
  if (!texts) return null;
  const set = (change: Partial<CustomerTexts>) => draft.set({ customer_texts: { ...texts, ...change } });
  const cap = texts.daily_cap_segments;
  const wrongCap = capFault(cap);
  return (
    <SettingsCard
      title="Texts to customers"
      anchor="customers"
      draft={draft}
      invalid={wrongCap !== undefined}
    >
      {(problems) => (
        <>
          <Switch
            label="Text answers that were not read"
            hint="A customer who has left the website gets your answer by text, with a link back to the chat."
            checked={texts.enabled}
            disabled={readOnly}
            onChange={(enabled) => set({ enabled })}
          />
          <Switch
            label="Mail answers where no text can go"
            hint={
              senders?.can_mail === false
                ? "No mail is sent until MAIL_URL is set on the server."
                : "An answer that was not read goes to the address that the customer left."
            }
            checked={draft.value.mail_customers ?? true}
            disabled={readOnly}
            onChange={(mail_customers) => draft.set({ mail_customers })}
          />
          <Switch
            label="Confirm texts from customers"
            hint="Whoever texts your number gets “We have it and answer here”, once a day."
            checked={draft.value.acknowledge_texts ?? true}
            disabled={readOnly}
            onChange={(acknowledge_texts) => draft.set({ acknowledge_texts })}
          />
          {settings.needs_text_terms && texts.enabled && <TermsNeeded settings={settings} />}
          {PAGES.map(({ field, label }) => (
            <TextField
              key={field}
              label={label}
              type="url"
              placeholder="https://"
              readOnly={readOnly}
              value={texts[field] ?? ""}
              error={problems[`customer_texts/${field}`]}
              onChange={({ target }) => set({ [field]: target.value.trim() || null })}
            />
          ))}
          <OtherCountries
            own={settings.country}
            chosen={texts.countries}
            readOnly={readOnly}
            error={
              Object.entries(problems).find(([field]) => field.startsWith("customer_texts/countries"))?.[1]
            }
            onChange={(countries) => set({ countries })}
          />
          <div className={styles.narrow}>
            <TextField
              label="Daily limit for customers"
              hint="In segments; a short text is one. Counted apart, so that customers never use up your own alerts."
              type="number"
              inputMode="numeric"
              min={0}
              required
              readOnly={readOnly}
              value={Number.isNaN(cap) ? "" : String(cap)}
              error={wrongCap ?? problems["customer_texts/daily_cap_segments"]}
              onChange={({ target }) => set({ daily_cap_segments: target.valueAsNumber })}
            />
          </div>
        </>
      )}
    </SettingsCard>
  );
}

function TermsNeeded({ settings: { customer_texts: stored } }: { settings: Settings }) {
  const isGiven = stored?.terms_url && stored.privacy_url;
  return (
    <Notice kind={isGiven ? "plain" : "warning"}>
      {!isGiven && <b>No customer is texted until both addresses below are saved.</b>}
      <p>
        Phone companies in the US and Canada ask for your terms and your privacy policy. Your 10DLC or
        toll-free registration at Twilio must also name “customer care”.
      </p>
    </Notice>
  );
}
