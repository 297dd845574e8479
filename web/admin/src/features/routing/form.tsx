/** The routing form: one draft and one save bar for all sections. */
import { useMutation, useQueryClient } from "@tanstack/react-query";
import type { FormEvent } from "react";
import { Button } from "../../ui/button.tsx";
import { Dialog, DialogActions } from "../../ui/dialog.tsx";
import { showFault } from "../../ui/faults.ts";
import { Notice } from "../../ui/notice.tsx";
import { SaveBar } from "../../ui/save-bar.tsx";
import { toast } from "../../ui/toast.tsx";
import { dutyQuery, routingQuery } from "../duty/data.ts";
import { settingsQuery } from "../notifications/data.ts";
import type { Recipient } from "../notifications/types.ts";
import { useDraft } from "./draft.ts";
import { type Faults, faultsOf, refusedBy } from "./faults.ts";
import { type Edit, type Field, fieldsOf, rebased, type Side } from "./merge.ts";
import { Clash, save } from "./save.ts";
import type { Routing, StoredRouting } from "./types.ts";

export interface Part {
  stored: StoredRouting;
  /** The routing with unsaved edits applied. */
  value: Routing;
  set: (change: Partial<Routing>) => void;
  faults: Faults;
  recipients: readonly Recipient[];
  readOnly: boolean;
}

export function useRoutingForm(stored: StoredRouting, recipients: readonly Recipient[], readOnly: boolean) {
  const queries = useQueryClient();
  const draft = useDraft(stored.routing);
  const took = (now: StoredRouting) => {
    queries.setQueryData(routingQuery.queryKey, now);
    void queries.invalidateQueries({ queryKey: dutyQuery.queryKey });
    // Notification settings share the routing's version.
    void queries.invalidateQueries({ queryKey: settingsQuery.queryKey });
  };
  const saving = useMutation({
    mutationFn: (edit: Edit) => save(edit, stored),
    onSuccess: (now, { change }) => {
      took(now);
      draft.saved(change, now.routing);
      toast({ title: "Saved" });
    },
    onError: (error) => error instanceof Clash && took(error.theirs),
  });
  const { error } = saving;
  const clash = error instanceof Clash ? error : null;
  const changed = fieldsOf(draft.edit.change);
  const [own, refused] = [faultsOf(draft.value), refusedBy(error)];
  const faults = { ...refused, ...own };
  const [fault] = Object.entries(faults);
  const labelOf = (field: Field) =>
    field === "groups" && draft.value.groups.length > 1 ? "Groups" : LABELS[field];

  const submit = (event: FormEvent<HTMLElement>) => {
    // Ignore submit events that React bubbles up from dialogs.
    if (event.target !== event.currentTarget) return;
    event.preventDefault();
    const form = event.currentTarget;
    if (Object.keys(own).length > 0) return showFault(form);
    if (changed.length > 0 && !saving.isPending)
      saving.mutate(draft.edit, { onError: () => showFault(form) });
  };
  const set = (change: Partial<Routing>) => {
    if (error) saving.reset();
    draft.set(change);
  };
  const discard = () => {
    saving.reset();
    draft.discard();
  };
  const settle = (wins: Side) => {
    if (!clash) return;
    const edit = rebased(draft.edit, clash.theirs.routing, wins);
    draft.replace(edit);
    if (wins === "mine") saving.mutate(edit);
    else saving.reset();
  };
  const part: Part = { stored, value: draft.value, set, faults, recipients, readOnly };
  const bar = (
    <>
      <SaveBar
        changed={changed.map(labelOf)}
        fault={fault && `${labelOf(fault[0].split("/")[0] as Field) ?? "Routing"}: ${fault[1]}`}
        saving={saving.isPending}
        onUndo={discard}
        trouble={error && !clash && !fault && <Notice kind="bad">{error.message}</Notice>}
      />
      <Dialog
        open={clash !== null}
        onOpenChange={(open) => !open && saving.reset()}
        title="Conflicting changes"
        description={
          clash &&
          `While you were editing, someone else changed “${clash.fields.map(labelOf).join("”, “")}”. Your changes aren't saved yet. Choose which version to keep where they conflict. All other changes will be kept.`
        }
      >
        <DialogActions>
          <Button onClick={() => settle("theirs")}>Keep theirs</Button>
          <Button look="primary" onClick={() => settle("mine")}>
            Use mine
          </Button>
        </DialogActions>
      </Dialog>
    </>
  );
  return { part, isDirty: changed.length > 0, submit, bar };
}

const LABELS: Record<Field, string> = {
  groups: "On-call rotation",
  urgent: "Escalation",
  share: "Auto-assignment",
};
