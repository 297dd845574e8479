/** Draft state for the widget settings. */
import { useMutation } from "@tanstack/react-query";
import { useState } from "react";
import { api, unwrap } from "../../api/client.ts";
import type { Site } from "../../api/types.ts";
import { queryClient } from "../../app/query-client.ts";
import { toast, toastError, toastSaved } from "../../ui/toast.tsx";
import { changedLabels, normalizeSettings } from "./form-fields.ts";
import { siteQuery } from "./queries.ts";

export interface WidgetDraft {
  draft: Site;
  set: (draft: Site) => void;
  /** Labels of the fields with unsaved changes. */
  changed: readonly string[];
  /** Discards edits and starts over from these settings. */
  reset: (from: Site) => void;
  /** Saves the draft, overwriting `current` if given. */
  save: (current?: Site) => void;
  /** Allows a website immediately, without saving other edits. */
  allow: (origin: string) => void;
  isSaving: boolean;
  error: Error | null;
}

/** Adopts a newer server version only when there are no unsaved edits. */
export function useDraft(site: Site): WidgetDraft {
  const [base, setBase] = useState(site);
  const [draft, set] = useState(site);
  const saving = useMutation({ mutationFn: saveSettings });
  const reset = (from: Site) => {
    setBase(from);
    set(from);
    saving.reset();
  };
  const edit = (next: Site) => {
    set(next);
    // Server errors refer to the old values and list indexes.
    if (saving.isError) saving.reset();
  };
  const save = (current = base) => {
    const sent = normalizeSettings(draft);
    set(sent);
    saving.mutate(
      {
        ...sent,
        version: current.version,
        business_name: current.business_name,
        emergency_phone: current.emergency_phone ?? null,
      },
      {
        onSuccess: (saved) => {
          setBase(saved);
          // Keep edits made while the save was in flight.
          set((latest) => (latest === sent ? saved : { ...latest, version: saved.version }));
          toastSaved(() => {
            saveSettings({ ...current, version: saved.version }).catch((error) =>
              toastError("Couldn't undo", error),
            );
          });
        },
      },
    );
  };
  const allowing = useMutation({
    mutationFn: async (origin: string) => {
      const stored = await queryClient.fetchQuery({ ...siteQuery, staleTime: 0 });
      const body = { ...stored, allowed_origins: withOrigin(stored, origin) };
      return unwrap(api.PUT("/api/v1/site", { body }));
    },
    onSuccess: (saved, origin) => {
      const isNewest = base.version === saved.version - 1;
      // If someone else saved in between, keep the old base so the next save reports the conflict.
      if (isNewest) setBase(saved);
      set((latest) => ({
        ...latest,
        ...(isNewest && { version: saved.version }),
        allowed_origins: withOrigin(latest, origin),
      }));
      queryClient.setQueryData(siteQuery.queryKey, saved);
      toast({ title: "Website allowed", text: "Reload the website to see the widget." });
    },
    onError: (error) => toast({ title: "Couldn't allow website", text: error.message }),
  });
  const changed = changedLabels(base, draft);
  if (changed.length === 0 && !saving.isPending && site.version !== base.version) reset(site);
  const { mutate: allow } = allowing;
  return { draft, set: edit, changed, reset, save, allow, isSaving: saving.isPending, error: saving.error };
}

async function saveSettings(body: Site): Promise<Site> {
  const saved = await unwrap(api.PUT("/api/v1/site", { body }));
  queryClient.setQueryData(siteQuery.queryKey, saved);
  void queryClient.invalidateQueries({ queryKey: ["site"] });
  return saved;
}

function withOrigin({ allowed_origins: listed }: Site, origin: string): string[] {
  return listed.includes(origin) ? listed : [...listed, origin];
}
