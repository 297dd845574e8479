/** Saves a settings patch, merging it with concurrent edits to other fields. */
import { type QueryClient, useMutation, useQueryClient } from "@tanstack/react-query";
import { api, the } from "../../../api/client.ts";
import { Problem } from "../../../api/problem.ts";
import { setCountry } from "../../../ui/locale.ts";
import { toast } from "../../../ui/toast.tsx";
import { settingsQuery } from "../data.ts";
import type { Settings } from "../types.ts";
import { type Change, clashes, type Field, merged, reverse } from "./merge.ts";

const TRIES_MAX = 4;

/** Thrown when someone else changed the same field. */
export class Clash extends Error {
  constructor(
    readonly theirs: Settings,
    readonly change: Change,
    readonly fields: readonly Field[],
  ) {
    super("Someone else changed this while you were editing.");
    this.name = "Clash";
  }
}

interface Saved {
  settings: Settings;
  /** Whether someone else's concurrent change was merged in. */
  together: boolean;
  /** The patch that reverts this save. */
  earlier: Change;
}

/** Applies the change to the latest known settings. `base` is the version the user edited. */
export async function save(base: Settings, change: Change, known = base): Promise<Saved> {
  let onto = known.version > base.version ? known : base;
  for (let tries = 1; ; tries += 1) {
    const fields = clashes(base, onto, change);
    if (fields.length > 0) throw new Clash(onto, change, fields);
    try {
      const settings = await the<Settings>(
        api.PUT("/api/v1/notifications/settings", { body: merged(onto, change) }),
      );
      return { settings, together: tries > 1, earlier: reverse(onto, change) };
    } catch (error) {
      if (!Problem.is(error) || error.status !== 409 || tries === TRIES_MAX) throw error;
      onto = await the<Settings>(api.GET("/api/v1/notifications/settings"));
    }
  }
}

export function took(queries: QueryClient, settings: Settings): void {
  const known = queries.getQueryData(settingsQuery.queryKey);
  const latest = known && known.version > settings.version ? known : settings;
  setCountry(latest.country);
  queries.setQueryData(settingsQuery.queryKey, latest);
  void queries.invalidateQueries({ queryKey: ["spend"] });
  void queries.invalidateQueries({ queryKey: ["site"] });
  void queries.invalidateQueries({ queryKey: ["business"] });
}

export function useSave() {
  const queries = useQueryClient();
  return useMutation({
    // Serialized so that two quick toggles don't conflict with each other.
    scope: { id: "notification-settings" },
    mutationFn: ({ change, base }: { change: Change; base?: Settings }) => {
      const known = queries.getQueryData(settingsQuery.queryKey);
      if (!known) throw new Error("Settings haven't loaded yet. Try again.");
      return save(base ?? known, change, known);
    },
    onSuccess: ({ settings, together }) => {
      took(queries, settings);
      if (together)
        toast({ title: "Saved", text: "Someone else updated other settings. Their changes were kept too." });
    },
  });
}
