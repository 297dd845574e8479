/** Saves a settings patch, merging it with concurrent edits to other fields. */
import { type QueryClient, useMutation, useQueryClient } from "@tanstack/react-query";
import { api, unwrap } from "../../../api/client.ts";
import { Problem } from "../../../api/problem.ts";
import { setCountry } from "../../../ui/locale.ts";
import { toast } from "../../../ui/toast.tsx";
import { settingsQuery } from "../queries.ts";
import type { Settings } from "../types.ts";
import { applyPatch, findConflicts, invertPatch, type SettingsField, type SettingsPatch } from "./merge.ts";

const ATTEMPTS_MAX = 4;

/** Thrown when someone else changed the same field. */
export class ConflictError extends Error {
  constructor(
    readonly theirs: Settings,
    readonly change: SettingsPatch,
    readonly fields: readonly SettingsField[],
  ) {
    super("Someone else changed this while you were editing.");
    this.name = "Clash";
  }
}

interface SaveResult {
  settings: Settings;
  /** Whether someone else's concurrent change was merged in. */
  wasMerged: boolean;
  /** The patch that reverts this save. */
  undo: SettingsPatch;
}

/** Applies the change to the latest known settings. `base` is the version the user edited. */
export async function saveSettings(
  base: Settings,
  change: SettingsPatch,
  cached = base,
): Promise<SaveResult> {
  let current = cached.version > base.version ? cached : base;
  for (let attempt = 1; ; attempt += 1) {
    const fields = findConflicts(base, current, change);
    if (fields.length > 0) throw new ConflictError(current, change, fields);
    try {
      const settings = await unwrap<Settings>(
        api.PUT("/api/v1/notifications/settings", { body: applyPatch(current, change) }),
      );
      return { settings, wasMerged: attempt > 1, undo: invertPatch(current, change) };
    } catch (error) {
      if (!Problem.is(error) || error.status !== 409 || attempt === ATTEMPTS_MAX) throw error;
      current = await unwrap<Settings>(api.GET("/api/v1/notifications/settings"));
    }
  }
}

export function updateSettingsCache(queries: QueryClient, settings: Settings): void {
  const cached = queries.getQueryData(settingsQuery.queryKey);
  const latest = cached && cached.version > settings.version ? cached : settings;
  setCountry(latest.country);
  queries.setQueryData(settingsQuery.queryKey, latest);
  void queries.invalidateQueries({ queryKey: ["spend"] });
  void queries.invalidateQueries({ queryKey: ["site"] });
  void queries.invalidateQueries({ queryKey: ["business"] });
}

export function useSaveSettings() {
  const queries = useQueryClient();
  return useMutation({
    // Serialized so that two quick toggles don't conflict with each other.
    scope: { id: "notification-settings" },
    mutationFn: ({ change, base }: { change: SettingsPatch; base?: Settings }) => {
      const cached = queries.getQueryData(settingsQuery.queryKey);
      if (!cached) throw new Error("Settings haven't loaded yet. Try again.");
      return saveSettings(base ?? cached, change, cached);
    },
    onSuccess: ({ settings, wasMerged }) => {
      updateSettingsCache(queries, settings);
      if (wasMerged)
        toast({ title: "Saved", text: "Someone else updated other settings. Their changes were kept too." });
    },
  });
}
