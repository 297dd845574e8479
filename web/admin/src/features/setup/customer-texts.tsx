/** Collects the two links that US and Canadian carriers require before a business can text customers. */

import { Problem } from "@deskbell/core/api/problem.ts";
import { useSuspenseQuery } from "@tanstack/react-query";
import { useState } from "react";
import { useUpdateSettings } from "../../settings/save.ts";
import { TextField } from "../../ui/field.tsx";
import { Notice } from "../../ui/notice.tsx";
import { Section } from "../../ui/section.tsx";
import { settingsQuery } from "../notifications/queries.ts";
import { settingsModel } from "../notifications/settings/merge-and-save.ts";
import { POLICY_FIELDS, toPolicyUrl } from "../notifications/settings/offline-replies.tsx";
import type { CustomerTexts } from "../notifications/types.ts";

type Links = Pick<CustomerTexts, "terms_url" | "privacy_url">;

export function useCustomerTextsSection() {
  const { data: settings } = useSuspenseQuery(settingsQuery);
  const [typed, setTyped] = useState<Partial<Links>>();
  const { mutate, error, isPending, reset } = useUpdateSettings(settingsModel.resource);

  const links = { ...settings.customer_texts, ...typed };
  const errorFor = (field: string) =>
    Problem.is(error) ? error.fields[`customer_texts/${field}`] : undefined;

  const save = (callbacks?: { onSuccess: () => void; onError: () => void }) => {
    if (!typed) {
      return callbacks?.onSuccess();
    }
    mutate((stored) => {
      const texts = stored.customer_texts;
      return texts ? { ...stored, customer_texts: { ...texts, ...typed } } : stored;
    }, callbacks);
  };

  const fields = (
    <>
      {POLICY_FIELDS.map(({ field, label }) => (
        <TextField
          key={field}
          label={label}
          type="url"
          placeholder="https://"
          value={links[field] ?? ""}
          error={errorFor(field)}
          onChange={({ target }) => {
            setTyped({ ...typed, [field]: toPolicyUrl(target.value) });
            reset();
          }}
        />
      ))}
      {error && !POLICY_FIELDS.some(({ field }) => errorFor(field)) && (
        <Notice kind="bad">{error.message}</Notice>
      )}
    </>
  );

  const section = settings.needs_text_terms && links.enabled && (
    <Section
      title="Texts to customers"
      text="When a customer leaves your website, we can text them your reply. Carriers require links to these two pages on your site."
    >
      {fields}
      {!(links.terms_url && links.privacy_url) && (
        <Notice kind="warning">
          Customers won't get your replies by text until you add both links. You can add them later in
          Settings &gt; Replies.
        </Notice>
      )}
    </Section>
  );

  return { section, fields, save, isSaving: isPending };
}
