/** Asks for business hours, quiet hours, and emergency calls. */

import { useMutation, useSuspenseQuery } from "@tanstack/react-query";
import { useState } from "react";
import { useUpdateSettings } from "../../settings/save.ts";
import { Button } from "../../ui/button.tsx";
import { Checkbox } from "../../ui/checkbox.tsx";
import { useForm } from "../../ui/form.ts";
import { Notice } from "../../ui/notice.tsx";
import { RadioGroup } from "../../ui/radio-group.tsx";
import { toDraft } from "../business/draft.ts";
import { toWire, validateHours } from "../business/hours.ts";
import { WeekEditor } from "../business/week-editor.tsx";
import { settingsQuery } from "../notifications/queries.ts";
import { settingsModel } from "../notifications/settings/merge-and-save.ts";
import { formatQuietHours } from "../notifications/settings/quiet-schedule.ts";
import { routingQuery } from "../on-call/queries.ts";
import { routingResource } from "../routing/resource.ts";
import { describeNight, hasNightSettings, SUGGESTED_CALL_DELAY_MIN, suggestQuietHours } from "./night.ts";
import styles from "./page.module.css";

const CALL_OPTIONS = [
  { id: "call", label: "Yes, call me" },
  { id: "text", label: "No, only text" },
] as const;

export function HoursStep({ hasPhone, onDone }: { hasPhone: boolean; onDone: () => void }) {
  const { data: settings } = useSuspenseQuery(settingsQuery);
  const { routing, can_call } = useSuspenseQuery(routingQuery).data;
  const isNew = !hasNightSettings(settings, routing);
  const savedDelay = routing.urgent.call_after_min ?? null;
  const [draft, setDraft] = useState({ ...toDraft(settings), ...(isNew && { alwaysOpen: false }) });
  const [isQuiet, setQuiet] = useState(isNew || Boolean(settings.quiet_hours));
  const [shouldCall, setShouldCall] = useState(isNew || savedDelay !== null);

  const offeredQuietHours = settings.quiet_hours ?? suggestQuietHours(draft.hours);
  const quiet_hours = isQuiet ? offeredQuietHours : null;
  const call_after_min = shouldCall ? (savedDelay ?? SUGGESTED_CALL_DELAY_MIN) : null;

  const updateSettings = useUpdateSettings(settingsModel.resource);
  const updateRouting = useUpdateSettings(routingResource);
  const save = useMutation({
    mutationFn: async () => {
      const opening_hours = draft.alwaysOpen ? null : toWire(draft.hours);
      await updateSettings.mutateAsync((stored) => ({
        ...stored,
        opening_hours,
        quiet_hours,
        hours_confirmed: true,
      }));
      await updateRouting.mutateAsync((stored) => {
        const urgent = { ...stored.routing.urgent, call_after_min };
        return { ...stored, routing: { ...stored.routing, urgent } };
      });
    },
    onSuccess: onDone,
  });

  const errors = draft.alwaysOpen
    ? new Map<string, string>()
    : validateHours(draft.hours, toDraft(settings).hours.week);
  const { form, formError } = useForm(Object.fromEntries(errors), save.error, save.mutate);
  const error = errors.get("week") ?? formError;

  return (
    <form className="stack" {...form}>
      <WeekEditor draft={draft} errors={errors} canWrite onChange={setDraft} />
      <Checkbox
        label="Hold routine notifications during quiet hours"
        hint={formatQuietHours(offeredQuietHours)}
        checked={isQuiet}
        onChange={setQuiet}
      />
      <RadioGroup
        label="Should we call you about emergencies?"
        hint={`A call is harder to sleep through than a text.${can_call ? "" : " Both need Twilio, which is the next step."}`}
        options={CALL_OPTIONS}
        value={shouldCall ? "call" : "text"}
        onChange={(id) => setShouldCall(id === "call")}
      />
      <Notice>
        <p role="status">{describeNight(quiet_hours, call_after_min)}</p>
      </Notice>
      {!hasPhone && (
        <Notice kind="warning">We can't text or call you until you add your number in the Phone step.</Notice>
      )}
      {error && <Notice kind="bad">{error}</Notice>}
      <div className={styles.actions}>
        <Button variant="primary" type="submit" busy={save.isPending}>
          {save.isPending ? "Saving…" : "Continue"}
        </Button>
      </div>
    </form>
  );
}
