/** A settings form's draft, saving, undo, and conflict dialog. Unedited fields follow the server. */

import { Problem } from "@deskbell/core/api/problem.ts";
import { useEffect, useRef, useState } from "react";
import { toastError, toastSaved } from "../ui/toast.tsx";
import { ConflictDialog } from "./conflict-dialog.tsx";
import {
  changedFields,
  dropUnchanged,
  type Edit,
  fieldsOf,
  pickFields,
  rebaseEdit,
  type Side,
} from "./merge.ts";
import { ConflictError, type SettingsModel, useSaveEdit, type Versioned } from "./save.ts";

/** Reverts a save, and reports its own errors. It works after the page has closed. */
export type Undo = (errorTitle?: string) => Promise<unknown>;

interface SaveCallbacks<Stored> {
  /** Replaces the "Saved" toast. There's no `undo` if nothing had to be written. */
  onSaved?: (undo: Undo | undefined, saved: Stored) => void;
  /** Runs after the error has rendered, so it can focus the invalid field. */
  onError?: () => void;
}

const NO_EDIT = { base: {}, change: {} };

export function useVersionedSettings<Stored extends Versioned, Values>(
  model: SettingsModel<Stored, Values>,
  stored: Stored,
) {
  const { read, mergers, normalize = (values) => values } = model;
  const [draft, setDraft] = useState<Edit<Values>>(NO_EDIT);
  const saving = useSaveEdit(model);
  const undoing = useSaveEdit(model);

  const lastCallbacks = useRef<SaveCallbacks<Stored>>({});
  useEffect(() => {
    if (saving.error) {
      lastCallbacks.current.onError?.();
    }
  }, [saving.error]);

  const current = read(stored);
  const conflict: ConflictError<Values> | null = saving.error instanceof ConflictError ? saving.error : null;
  const error = conflict ? null : saving.error;
  const fieldErrors: Problem["fields"] = Problem.is(error) ? error.fields : {};

  const normalizeEdit = (edit: Edit<Values>) => {
    const { base, change } = dropUnchanged(edit);
    return dropUnchanged({
      base,
      change: pickFields<Values>(normalize({ ...current, ...change }), fieldsOf(change)),
    });
  };

  const undoWith =
    (reverse: Edit<Values>): Undo =>
    (errorTitle = "Couldn't undo") =>
      undoing.mutateAsync(reverse).catch((cause) => toastError(errorTitle, cause));

  const save = (callbacks: SaveCallbacks<Stored> = {}, edit = normalizeEdit(draft)) => {
    if (saving.isPending) {
      return;
    }

    lastCallbacks.current = callbacks;
    setDraft(normalizeEdit);
    saving.mutate(edit, {
      onSuccess: ({ saved, reverse }) => {
        // Keep edits made while the save was in flight.
        setDraft(({ base, change }) =>
          rebaseEdit({ base: { ...base, ...edit.change }, change }, read(saved), "mine", mergers),
        );

        const undo = reverse && undoWith(reverse);
        if (callbacks.onSaved) {
          callbacks.onSaved(undo, saved);
        } else if (undo) {
          toastSaved(() => undo());
        }
      },
    });
  };

  const resolve = (winner: Side) => {
    if (!conflict || !saving.variables) {
      return;
    }
    const rebase = (edit: Edit<Values>) => rebaseEdit(edit, conflict.theirs, winner, mergers);
    setDraft(rebase);
    save(lastCallbacks.current, rebase(saving.variables));
  };

  const updateDraft: typeof setDraft = (next) => {
    // Server errors refer to the old values.
    if (saving.isError) {
      saving.reset();
    }
    setDraft(next);
  };

  return {
    /** The stored values with unsaved edits applied. */
    value: { ...current, ...dropUnchanged(draft).change } as Values,
    changed: changedFields<Values>({ base: current, change: normalizeEdit(draft).change }),
    set: (change: Partial<Values>) =>
      updateDraft((before) => ({
        base: {
          ...before.base,
          ...pickFields<Values>(current, fieldsOf(change)),
          ...dropUnchanged(before).base,
        },
        change: { ...before.change, ...change },
      })),
    /** Adds a change that this user saved separately to the draft, so that it isn't seen as a conflict. */
    applySaved: (update: (values: Partial<Values>) => Partial<Values>) =>
      setDraft(({ base, change }) => ({ base: update(base), change: update(change) })),
    discard: () => updateDraft(NO_EDIT),
    save,
    isSaving: saving.isPending,
    error,
    fieldErrors,
    /** An error that isn't tied to a field. */
    formError: Object.keys(fieldErrors).length === 0 ? error?.message : undefined,
    /** The conflict dialog, for the caller to render. */
    dialog: <ConflictDialog model={model} conflict={conflict} onResolve={resolve} onClose={saving.reset} />,
  };
}
