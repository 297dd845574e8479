/** Collects the two links that US and Canadian carriers require before a business can text customers. */

import { Problem } from "@deskbell/core/api/problem.ts";
import { useSuspenseQuery } from "@tanstack/react-query";
import { useState } from "react";
import { useUpdateSettings } from "../../settings/save.ts";
import { clearError } from "../../ui/clear-error.ts";
import { TextField } from "../../ui/field.tsx";
import { Notice } from "../../ui/notice.tsx";
import { settingsQuery } from "../notifications/queries.ts";
import { settingsModel } from "../notifications/settings/merge-and-save.ts";
import { POLICY_FIELDS, toPolicyUrl } from "../notifications/settings/offline-replies.tsx";
import type { CustomerTexts } from "../notifications/types.ts";

type Links = Pick<CustomerTexts, "terms_url" | "privacy_url">;

export function usePolicyLinks() {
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
            clearError({ error, reset });
          }}
        />
      ))}
      {error && !POLICY_FIELDS.some(({ field }) => errorFor(field)) && (
        <Notice kind="bad">{error.message}</Notice>
      )}
    </>
  );

  const hasBothLinks = Boolean(links.terms_url && links.privacy_url);
  return { fields, links, hasBothLinks, save, isSaving: isPending };
}
