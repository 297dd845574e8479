/** The number that customers are told to call when a request can't wait. */

import { Problem } from "@deskbell/core/api/problem.ts";
import { useQuery } from "@tanstack/react-query";
import { useState } from "react";
import { useUpdateSettings } from "../../settings/save.ts";
import { clearError } from "../../ui/clear-error.ts";
import { TextField } from "../../ui/field.tsx";
import { siteQuery, siteResource } from "../widget-settings/queries.ts";

export function useEmergencyPhoneField() {
  const saved = useQuery(siteQuery).data?.emergency_phone ?? "";
  const [typed, setTyped] = useState<string>();
  const { mutateAsync, error, isPending, reset } = useUpdateSettings(siteResource);

  /** Resolves to whether the number is saved. */
  const save = async () => {
    if (typed === undefined || typed.trim() === saved) {
      return true;
    }
    const update = mutateAsync((site) => ({ ...site, emergency_phone: typed.trim() || null }));
    return update.then(
      () => true,
      () => false,
    );
  };

  const field = (
    <TextField
      label="Emergency phone number (optional)"
      hint="Customers see this number when their request can't wait. Use one that's answered day and night."
      type="tel"
      autoComplete="off"
      value={typed ?? saved}
      error={(Problem.is(error) ? error.fields.emergency_phone : undefined) ?? error?.message}
      onChange={({ target }) => {
        setTyped(target.value);
        clearError({ error, reset });
      }}
    />
  );

  return { field, save, isSaving: isPending };
}
