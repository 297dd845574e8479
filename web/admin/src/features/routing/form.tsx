/** The routing form: one draft and one save bar for all sections. */
import { useMutation, useQueryClient } from "@tanstack/react-query";
import type { FormEvent } from "react";
import { Button } from "../../ui/button.tsx";
import { Dialog, DialogActions } from "../../ui/dialog.tsx";
import { focusFirstInvalid } from "../../ui/focus-invalid.ts";
import { Notice } from "../../ui/notice.tsx";
import { SaveBar } from "../../ui/save-bar.tsx";
import { toast } from "../../ui/toast.tsx";
import { settingsQuery } from "../notifications/queries.ts";
import type { Recipient } from "../notifications/types.ts";
import { onCallQuery, routingQuery } from "../on-call/queries.ts";
import { useDraft } from "./draft.ts";
import { type Edit, type Field, fieldsOf, rebaseEdit, type Side } from "./merge.ts";
import { Conflict, saveRouting } from "./save.ts";
import type { Routing, StoredRouting } from "./types.ts";
import { type RoutingErrors, serverFieldErrors, validateRouting } from "./validation.ts";

export interface RoutingSectionProps {
  stored: StoredRouting;
  /** The routing with unsaved edits applied. */
  value: Routing;
  set: (change: Partial<Routing>) => void;
  errors: RoutingErrors;
  recipients: readonly Recipient[];
  readOnly: boolean;
}

export function useRoutingForm(stored: StoredRouting, recipients: readonly Recipient[], readOnly: boolean) {
  const queries = useQueryClient();
  const draft = useDraft(stored.routing);
  const updateCache = (latest: StoredRouting) => {
    queries.setQueryData(routingQuery.queryKey, latest);
    void queries.invalidateQueries({ queryKey: onCallQuery.queryKey });
    // Notification settings share the routing's version.
    void queries.invalidateQueries({ queryKey: settingsQuery.queryKey });
  };
  const saving = useMutation({
    mutationFn: (edit: Edit) => saveRouting(edit, stored),
    onSuccess: (latest, { change }) => {
      updateCache(latest);
      draft.markSaved(change, latest.routing);
      toast({ title: "Saved" });
    },
    onError: (error) => error instanceof Conflict && updateCache(error.theirs),
  });
  const { error } = saving;
  const conflict = error instanceof Conflict ? error : null;
  const changed = fieldsOf(draft.edit.change);
  const [clientErrors, serverErrors] = [validateRouting(draft.value), serverFieldErrors(error)];
  const errors = { ...serverErrors, ...clientErrors };
  const [firstError] = Object.entries(errors);
  const labelOf = (field: Field) =>
    field === "groups" && draft.value.groups.length > 1 ? "Groups" : LABELS[field];

  const submit = (event: FormEvent<HTMLElement>) => {
    // Ignore submit events that React bubbles up from dialogs.
    if (event.target !== event.currentTarget) return;
    event.preventDefault();
    const form = event.currentTarget;
    if (Object.keys(clientErrors).length > 0) return focusFirstInvalid(form);
    if (changed.length > 0 && !saving.isPending)
      saving.mutate(draft.edit, { onError: () => focusFirstInvalid(form) });
  };
  const set = (change: Partial<Routing>) => {
    if (error) saving.reset();
    draft.set(change);
  };
  const discard = () => {
    saving.reset();
    draft.discard();
  };
  const resolveConflict = (winner: Side) => {
    if (!conflict) return;
    const edit = rebaseEdit(draft.edit, conflict.theirs.routing, winner);
    draft.replace(edit);
    if (winner === "mine") saving.mutate(edit);
    else saving.reset();
  };
  const sectionProps: RoutingSectionProps = { stored, value: draft.value, set, errors, recipients, readOnly };
  const saveBar = (
    <>
      <SaveBar
        changed={changed.map(labelOf)}
        validationError={
          firstError && `${labelOf(firstError[0].split("/")[0] as Field) ?? "Routing"}: ${firstError[1]}`
        }
        saving={saving.isPending}
        onDiscard={discard}
        saveError={error && !conflict && !firstError && <Notice kind="bad">{error.message}</Notice>}
      />
      <Dialog
        open={conflict !== null}
        onOpenChange={(open) => !open && saving.reset()}
        title="Conflicting changes"
        description={
          conflict &&
          `While you were editing, someone else changed “${conflict.fields.map(labelOf).join("”, “")}”. Your changes aren't saved yet. Choose which version to keep where they conflict. All other changes will be kept.`
        }
      >
        <DialogActions>
          <Button onClick={() => resolveConflict("theirs")}>Keep theirs</Button>
          <Button variant="primary" onClick={() => resolveConflict("mine")}>
            Use mine
          </Button>
        </DialogActions>
      </Dialog>
    </>
  );
  return { part: sectionProps, isDirty: changed.length > 0, submit, bar: saveBar };
}

const LABELS: Record<Field, string> = {
  groups: "On-call rotation",
  urgent: "Escalation",
  share: "Auto-assignment",
};
