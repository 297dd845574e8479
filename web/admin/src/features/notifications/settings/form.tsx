/** Holds a page's settings in one draft with one save bar. */
import { useSuspenseQuery } from "@tanstack/react-query";
import { type FormEvent, type ReactNode, useEffect, useRef, useState } from "react";
import { useMe } from "../../../app/session.ts";
import { showFault } from "../../../ui/faults.ts";
import { Notice } from "../../../ui/notice.tsx";
import { SaveBar } from "../../../ui/save-bar.tsx";
import { toastError, toastSaved } from "../../../ui/toast.tsx";
import { settingsQuery } from "../data.ts";
import type { Settings } from "../types.ts";
import { useDraft } from "./draft.ts";
import { type Faults, faultsOf } from "./faults.ts";
import { nameOf } from "./field-words.ts";
import styles from "./form.module.css";
import type { Change, Field } from "./merge.ts";
import { type Nights, wrong } from "./nights.ts";
import { useSave } from "./save.ts";
import { useSaving } from "./saving.tsx";

export interface Part {
  stored: Settings;
  /** The stored settings with edits applied. */
  value: Settings;
  set: (change: Change) => void;
  faults: Faults;
  readOnly: boolean;
  /** Quiet hours input that isn't valid yet, such as with a missing day or time. */
  unfinished: Nights | null;
  setUnfinished: (nights: Nights | null) => void;
}

/** Fields whose label on the page differs from `fieldLabel`. */
const LABELS: Record<string, string> = {
  customer_reply_after_s: "Customer reply",
  unassigned_after_s: "Unanswered chat",
  daily_cap_segments: "Team texts per day",
};

function labelOf(path: string): string {
  const [field = path] = path.split("/");
  return LABELS[field] ?? nameOf(field as Field) ?? "Settings";
}

export function SettingsForm({ children }: { children: (part: Part) => ReactNode }) {
  const { data: stored } = useSuspenseQuery(settingsQuery);
  const readOnly = useMe().role !== "admin";
  const draft = useDraft(stored);
  const [unfinished, setUnfinished] = useState<Nights | null>(null);
  // Server errors apply only until the form is edited again.
  const [isAsSent, setAsSent] = useState(false);
  const saving = useSavingWithUndo(draft.saved);
  const [nightsFault] = Object.values(unfinished ? wrong(unfinished) : {});
  const own: Faults = { ...faultsOf(draft.value), ...(nightsFault && { quiet_hours: nightsFault }) };
  const faults = { ...(isAsSent && saving.problems), ...own };
  const [fault] = Object.entries(faults);
  const form = useRef<HTMLElement>(null);
  const isRefused = Object.keys(saving.problems).length > 0;
  useEffect(() => {
    if (isRefused && form.current) showFault(form.current);
  }, [isRefused]);

  const submit = (event: FormEvent<HTMLElement>) => {
    // React bubbles submit events from forms inside dialogs.
    if (event.target !== event.currentTarget) return;
    event.preventDefault();
    form.current = event.currentTarget;
    if (Object.keys(own).length > 0) return showFault(event.currentTarget);
    if (!draft.dirty || saving.pending) return;
    setAsSent(true);
    saving.save(draft.change, draft.base);
  };
  const set = (change: Change) => {
    setAsSent(false);
    draft.set(change);
  };
  const discard = () => {
    setAsSent(false);
    setUnfinished(null);
    draft.discard();
  };
  const changed = [...Object.keys(draft.change), ...(unfinished ? ["quiet_hours"] : [])];
  const part: Part = { stored, value: draft.value, set, faults, readOnly, unfinished, setUnfinished };
  return (
    <form className={styles.form} noValidate onSubmit={submit}>
      {children(part)}
      <SaveBar
        changed={[...new Set(changed.map(labelOf))]}
        fault={fault && `${labelOf(fault[0])}: ${fault[1]}`}
        saving={saving.pending !== null}
        onUndo={discard}
        trouble={isAsSent && saving.trouble && <Notice kind="bad">{saving.trouble}</Notice>}
      />
      {saving.dialog}
    </form>
  );
}

function useSavingWithUndo(onSaved: (settled: Change, now: Settings) => void) {
  const undoing = useSave();
  return useSaving((settled, now, earlier) => {
    onSaved(settled, now);
    if (!earlier) return;
    // The toast may outlive the page.
    toastSaved(() =>
      undoing
        .mutateAsync({ change: earlier, base: now })
        .catch((error) => toastError("Couldn't undo", error)),
    );
  });
}
