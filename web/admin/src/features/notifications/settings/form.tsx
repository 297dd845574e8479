/** Holds a page's settings in one draft with one save bar. */
import { useSuspenseQuery } from "@tanstack/react-query";
import { type FormEvent, type ReactNode, useEffect, useRef, useState } from "react";
import { useMe } from "../../../app/session.ts";
import { focusFirstInvalid } from "../../../ui/focus-invalid.ts";
import { Notice } from "../../../ui/notice.tsx";
import { SaveBar } from "../../../ui/save-bar.tsx";
import { toastError, toastSaved } from "../../../ui/toast.tsx";
import { settingsQuery } from "../queries.ts";
import type { Settings } from "../types.ts";
import { fieldLabel } from "./field-labels.ts";
import styles from "./form.module.css";
import type { SettingsField, SettingsPatch } from "./merge.ts";
import { type QuietSchedule, validateSchedule } from "./quiet-schedule.ts";
import { useSaveSettings } from "./save.ts";
import { useSaveFlow } from "./use-save-flow.tsx";
import { useSettingsDraft } from "./use-settings-draft.ts";
import { type SettingsErrors, validateSettings } from "./validation.ts";

export interface SettingsSectionProps {
  stored: Settings;
  /** The stored settings with edits applied. */
  value: Settings;
  set: (change: SettingsPatch) => void;
  errors: SettingsErrors;
  readOnly: boolean;
  /** Quiet hours input that isn't valid yet, such as with a missing day or time. */
  invalidSchedule: QuietSchedule | null;
  setInvalidSchedule: (nights: QuietSchedule | null) => void;
}

/** Fields whose label on the page differs from `fieldLabel`. */
const LABEL_OVERRIDES: Record<string, string> = {
  customer_reply_after_s: "Customer reply",
  unassigned_after_s: "Unanswered chat",
  daily_cap_segments: "Team texts per day",
};

function labelForPath(path: string): string {
  const [field = path] = path.split("/");
  return LABEL_OVERRIDES[field] ?? fieldLabel(field as SettingsField) ?? "Settings";
}

export function SettingsForm({ children }: { children: (sectionProps: SettingsSectionProps) => ReactNode }) {
  const { data: stored } = useSuspenseQuery(settingsQuery);
  const readOnly = useMe().role !== "admin";
  const draft = useSettingsDraft(stored);
  const [invalidSchedule, setInvalidSchedule] = useState<QuietSchedule | null>(null);
  // Server errors apply only until the form is edited again.
  const [showServerErrors, setShowServerErrors] = useState(false);
  const saving = useSavingWithUndo(draft.markSaved);
  const [scheduleError] = Object.values(invalidSchedule ? validateSchedule(invalidSchedule) : {});
  const clientErrors: SettingsErrors = {
    ...validateSettings(draft.value),
    ...(scheduleError && { quiet_hours: scheduleError }),
  };
  const errors = { ...(showServerErrors && saving.fieldErrors), ...clientErrors };
  const [firstError] = Object.entries(errors);
  const form = useRef<HTMLElement>(null);
  const isRejected = Object.keys(saving.fieldErrors).length > 0;
  useEffect(() => {
    if (isRejected && form.current) focusFirstInvalid(form.current);
  }, [isRejected]);

  const submit = (event: FormEvent<HTMLElement>) => {
    // React bubbles submit events from forms inside dialogs.
    if (event.target !== event.currentTarget) return;
    event.preventDefault();
    form.current = event.currentTarget;
    if (Object.keys(clientErrors).length > 0) return focusFirstInvalid(event.currentTarget);
    if (!draft.dirty || saving.pending) return;
    setShowServerErrors(true);
    saving.save(draft.change, draft.base);
  };
  const set = (change: SettingsPatch) => {
    setShowServerErrors(false);
    draft.set(change);
  };
  const discard = () => {
    setShowServerErrors(false);
    setInvalidSchedule(null);
    draft.discard();
  };
  const changed = [...Object.keys(draft.change), ...(invalidSchedule ? ["quiet_hours"] : [])];
  const sectionProps: SettingsSectionProps = {
    stored,
    value: draft.value,
    set,
    errors,
    readOnly,
    invalidSchedule,
    setInvalidSchedule,
  };
  return (
    <form className={styles.form} noValidate onSubmit={submit}>
      {children(sectionProps)}
      <SaveBar
        changed={[...new Set(changed.map(labelForPath))]}
        validationError={firstError && `${labelForPath(firstError[0])}: ${firstError[1]}`}
        saving={saving.pending !== null}
        onDiscard={discard}
        saveError={showServerErrors && saving.formError && <Notice kind="bad">{saving.formError}</Notice>}
      />
      {saving.dialog}
    </form>
  );
}

function useSavingWithUndo(onSaved: (resolved: SettingsPatch, latest: Settings) => void) {
  const undoMutation = useSaveSettings();
  return useSaveFlow((resolved, latest, undo) => {
    onSaved(resolved, latest);
    if (!undo) return;
    // The toast may outlive the page.
    toastSaved(() =>
      undoMutation
        .mutateAsync({ change: undo, base: latest })
        .catch((error) => toastError("Couldn't undo", error)),
    );
  });
}
