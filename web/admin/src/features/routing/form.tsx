/** The routing form: one draft and one save bar for all sections. */

import { type FormEvent, useMemo } from "react";
import type { SettingsModel } from "../../settings/save.ts";
import { useVersionedSettings } from "../../settings/use-versioned-settings.tsx";
import { focusFirstInvalid } from "../../ui/focus-invalid.ts";
import { Notice } from "../../ui/notice.tsx";
import { SaveBar } from "../../ui/save-bar.tsx";
import { toast } from "../../ui/toast.tsx";
import type { Recipient } from "../notifications/types.ts";
import { describeGroups, mergeGroups } from "./merge-conflicts.ts";
import { routingResource } from "./resource.ts";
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

const routingModel: SettingsModel<StoredRouting, Routing> = {
  resource: routingResource,
  read: ({ routing }) => routing,
  write: (stored, change) => ({ ...stored, routing: { ...stored.routing, ...change } }),
  labels: {
    groups: "On-call rotation and groups",
    urgent: "Escalation",
    incoming_calls: "Incoming calls",
    share: "Auto-assignment",
  },
  mergers: { groups: mergeGroups },
};

export function useRoutingForm(stored: StoredRouting, recipients: readonly Recipient[], readOnly: boolean) {
  const model = useMemo<typeof routingModel>(
    () => ({
      ...routingModel,
      format: (field, { groups }) => (field === "groups" ? describeGroups(groups, recipients) : undefined),
    }),
    [recipients],
  );
  const draft = useVersionedSettings(model, stored);
  const { changed, error, set } = draft;

  const clientErrors = validateRouting(draft.value, stored.routing);
  const serverErrors = serverFieldErrors(error);
  const errors = { ...serverErrors, ...clientErrors };
  const [firstError] = Object.entries(errors);

  const labels: Record<string, string> = {
    ...routingModel.labels,
    groups: draft.value.groups.length > 1 ? "Groups" : "On-call rotation",
  };
  const labelOf = (path: string) => labels[path.split("/")[0] ?? path] ?? "Routing";

  const submit = (event: FormEvent<HTMLElement>) => {
    // Ignore submit events that React bubbles up from dialogs.
    if (event.target !== event.currentTarget) {
      return;
    }

    event.preventDefault();
    const form = event.currentTarget;
    if (Object.keys(clientErrors).length > 0) {
      return focusFirstInvalid(form);
    }
    if (changed.length > 0) {
      draft.save({
        onSaved: (undo) => undo && toast({ title: "Saved" }),
        onError: () => focusFirstInvalid(form),
      });
    }
  };

  const sectionProps: RoutingSectionProps = { stored, value: draft.value, set, errors, recipients, readOnly };
  const saveBar = (
    <>
      <SaveBar
        changed={changed.map(labelOf)}
        validationError={firstError && `${labelOf(firstError[0])}: ${firstError[1]}`}
        saving={draft.isSaving}
        onDiscard={draft.discard}
        saveError={error && !firstError && <Notice kind="bad">{error.message}</Notice>}
      />
      {draft.dialog}
    </>
  );

  return { sectionProps, isDirty: changed.length > 0, submit, saveBar };
}
