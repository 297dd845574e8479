/** Saves settings, reports errors, and prompts on conflicts. */
import { useQueryClient } from "@tanstack/react-query";
import { type ReactNode, useState } from "react";
import { Problem } from "../../../api/problem.ts";
import type { Settings } from "../types.ts";
import { ConflictDialog } from "./conflict-dialog.tsx";
import { isEmpty, pickFields, type SettingsPatch, subtractPatch } from "./merge.ts";
import { ConflictError, updateSettingsCache, useSaveSettings } from "./save.ts";

export interface SaveFlow {
  save: (change: SettingsPatch, base?: Settings) => void;
  /** The patch being saved. */
  pending: SettingsPatch | null;
  fieldErrors: Readonly<Record<string, string>>;
  /** An error that isn't specific to a field. */
  formError: string | null;
  /** The conflict dialog, for the caller to render. */
  dialog: ReactNode;
}

/** `onSaved` receives the resolved changes, the latest settings, and an undo patch if anything was written. */
export function useSaveFlow(
  onSaved?: (resolved: SettingsPatch, latest: Settings, undo?: SettingsPatch) => void,
): SaveFlow {
  const queries = useQueryClient();
  const mutation = useSaveSettings();
  const [conflict, setConflict] = useState<ConflictError | null>(null);
  const save = (change: SettingsPatch, base?: Settings, resolved = change) =>
    mutation.mutate(
      { change, ...(base && { base }) },
      {
        onSuccess: ({ settings, undo }) => onSaved?.(resolved, settings, undo),
        onError: (error) => {
          if (error instanceof ConflictError) setConflict(error);
        },
      },
    );
  const { error } = mutation;
  const fieldErrors = Problem.is(error) ? error.fields : {};
  const isFormError =
    error !== null && !(error instanceof ConflictError) && Object.keys(fieldErrors).length === 0;
  const closeDialog = () => {
    setConflict(null);
    mutation.reset();
  };
  return {
    save,
    pending: mutation.isPending ? mutation.variables.change : null,
    fieldErrors,
    formError: isFormError ? error.message : null,
    dialog: (
      <ConflictDialog
        conflict={conflict}
        onClose={closeDialog}
        onTheirs={() => {
          closeDialog();
          if (!conflict) return;
          const { theirs, change, fields } = conflict;
          updateSettingsCache(queries, theirs);
          // Still save the fields that don't conflict.
          const rest = subtractPatch(change, pickFields(change, fields));
          if (isEmpty(rest)) onSaved?.(change, theirs);
          else save(rest, theirs, change);
        }}
        onMine={() => {
          closeDialog();
          if (conflict) save(conflict.change, conflict.theirs);
        }}
      />
    ),
  };
}
