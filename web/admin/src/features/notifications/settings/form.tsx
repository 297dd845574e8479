/** Holds a page's settings in one draft with one save bar. */
import { useSuspenseQuery } from "@tanstack/react-query";
import { type FormEvent, type ReactNode, useState } from "react";
import { useMe } from "../../../app/session.ts";
import { useVersionedSettings } from "../../../settings/use-versioned-settings.tsx";
import { focusFirstInvalid } from "../../../ui/focus-invalid.ts";
import { Notice } from "../../../ui/notice.tsx";
import { SaveBar } from "../../../ui/save-bar.tsx";
import { settingsQuery } from "../queries.ts";
import type { Settings, SettingsValues } from "../types.ts";
import { settingsModel } from "./merge-and-save.ts";
import { type QuietSchedule, validateSchedule } from "./quiet-schedule.ts";
import { type SettingsErrors, validateSettings } from "./validation.ts";

export interface SettingsSectionProps {
  stored: Settings;
  /** The stored settings with edits applied. */
  value: Settings;
  set: (change: Partial<SettingsValues>) => void;
  errors: SettingsErrors;
  readOnly: boolean;
  /** Quiet hours input that isn't valid yet, such as with a missing day or time. */
  invalidSchedule: QuietSchedule | null;
  setInvalidSchedule: (schedule: QuietSchedule | null) => void;
}

/** Some fields have a different label on the page than in the conflict dialog. */
const LABELS: Record<string, string> = {
  ...settingsModel.labels,
  customer_reply_after_s: "Customer reply",
  unassigned_after_s: "Unanswered chat",
  daily_cap_segments: "Team texts per day",
};

function labelForPath(path: string): string {
  const [field = path] = path.split("/");
  return LABELS[field] ?? "Settings";
}

export function SettingsForm({ children }: { children: (sectionProps: SettingsSectionProps) => ReactNode }) {
  const { data: stored } = useSuspenseQuery(settingsQuery);
  const readOnly = useMe().role !== "admin";
  const draft = useVersionedSettings(settingsModel, stored);
  const value = { ...stored, ...draft.value };

  const [invalidSchedule, setInvalidSchedule] = useState<QuietSchedule | null>(null);
  const [scheduleError] = Object.values(invalidSchedule ? validateSchedule(invalidSchedule) : {});
  const clientErrors: SettingsErrors = {
    ...validateSettings(value),
    ...(scheduleError && { quiet_hours: scheduleError }),
  };
  const errors = { ...draft.fieldErrors, ...clientErrors };
  const [firstError] = Object.entries(errors);

  const submit = (event: FormEvent<HTMLElement>) => {
    // React bubbles submit events from forms inside dialogs.
    if (event.target !== event.currentTarget) {
      return;
    }
    event.preventDefault();

    const form = event.currentTarget;
    if (Object.keys(clientErrors).length > 0) {
      return focusFirstInvalid(form);
    }
    if (draft.changed.length > 0) {
      draft.save({ onError: () => focusFirstInvalid(form) });
    }
  };

  const discard = () => {
    setInvalidSchedule(null);
    draft.discard();
  };

  const changed = [...draft.changed, ...(invalidSchedule ? ["quiet_hours"] : [])];
  const sectionProps: SettingsSectionProps = {
    stored,
    value,
    set: draft.set,
    errors,
    readOnly,
    invalidSchedule,
    setInvalidSchedule,
  };

  return (
    <form className="fill" noValidate onSubmit={submit}>
      {children(sectionProps)}
      <SaveBar
        changed={[...new Set(changed.map(labelForPath))]}
        validationError={firstError && `${labelForPath(firstError[0])}: ${firstError[1]}`}
        saving={draft.isSaving}
        onDiscard={discard}
        saveError={draft.formError && <Notice kind="bad">{draft.formError}</Notice>}
      />
      {draft.dialog}
    </form>
  );
}
