/** The Business page: name, country, time zone, and hours. */
import { useSuspenseQuery } from "@tanstack/react-query";
import { type FormEvent, useState } from "react";
import { useMe } from "../../app/session.ts";
import { ConfirmDialog } from "../../ui/confirm-dialog.tsx";
import { TextField } from "../../ui/field.tsx";
import { focusFirstInvalid } from "../../ui/focus-invalid.ts";
import { Notice } from "../../ui/notice.tsx";
import { PageHeader } from "../../ui/page-header.tsx";
import { SaveBar } from "../../ui/save-bar.tsx";
import { Section } from "../../ui/section.tsx";
import { settingsQuery } from "../notifications/queries.ts";
import { CountryField } from "./country-field.tsx";
import { ALWAYS_OPEN, type Draft, useDraft } from "./draft.ts";
import { EMERGENCY_PHONE, useEmergencyPhone } from "./emergency-phone.ts";
import { HolidaysSection } from "./holidays-section.tsx";
import { type Day, dayName, fromWire, validateHours } from "./hours.ts";
import { OpenStatusLabel } from "./open-status-label.tsx";
import { OtherTimeZones } from "./other-time-zones.tsx";
import styles from "./page.module.css";
import { TimeZoneField } from "./time-zone-field.tsx";
import { WeekEditor } from "./week-editor.tsx";

export function BusinessPage() {
  const { data: settings } = useSuspenseQuery(settingsQuery);
  const canWrite = useMe().role === "admin";
  const phone = useEmergencyPhone();
  const { draft, set, changed, discard, save, saving } = useDraft(settings, phone.save);

  const saved = settings.opening_hours ? fromWire(settings.opening_hours) : null;
  const hoursErrors = draft.alwaysOpen ? new Map<string, string>() : validateHours(draft.hours, saved?.week);
  const nameError = draft.name.trim() === "" ? "Enter your business name." : undefined;
  const validationError = firstError(hoursErrors) ?? nameError;

  const deletesHours = draft.alwaysOpen && saved !== null;
  const [isConfirming, setConfirming] = useState(false);

  const submit = (event: FormEvent<HTMLElement>) => {
    event.preventDefault();
    if (validationError) {
      focusFirstInvalid(event.currentTarget);
    } else if (deletesHours && changed.includes(ALWAYS_OPEN)) {
      setConfirming(true);
    } else if (changed.length > 0) {
      save();
    } else if (phone.isChanged) {
      phone.save();
    }
  };

  const saveError = saving.formError ?? describeFieldError(saving.fieldErrors);

  return (
    // Agents have no focusable fields here, so make the page focusable for keyboard scrolling.
    <main className="page" tabIndex={canWrite ? undefined : 0}>
      <PageHeader
        title="Business"
        text={<OpenStatusLabel hours={saved} />}
        actions={!canWrite && <small>Only administrators can edit these settings.</small>}
      />
      <form className="fill" onSubmit={submit} noValidate>
        <fieldset disabled={!canWrite} aria-label="Business">
          <BusinessDetails
            draft={draft}
            phone={phone}
            errors={{ ...saving.fieldErrors, ...(nameError && { business_name: nameError }) }}
            onChange={set}
          />
          <div className="columns">
            <WeekEditor draft={draft} errors={hoursErrors} canWrite={canWrite} onChange={set} />
            {!draft.alwaysOpen && (
              <HolidaysSection
                hours={draft.hours}
                canWrite={canWrite}
                onChange={(hours) => set({ ...draft, hours })}
              />
            )}
          </div>
        </fieldset>
        <SaveBar
          changed={phone.isChanged ? [...changed, EMERGENCY_PHONE] : changed}
          validationError={validationError ?? (phone.error && `${EMERGENCY_PHONE}: ${phone.error}`)}
          saving={saving.isSaving || phone.isSaving}
          onDiscard={() => {
            discard();
            phone.discard();
          }}
          saveError={saveError && <Notice kind="bad">{saveError}</Notice>}
        />
      </form>
      <ConfirmDialog
        open={isConfirming}
        onClose={() => setConfirming(false)}
        title="Delete your hours and holidays?"
        action="Delete and save"
        onConfirm={async () => save()}
      >
        <p>
          Always open replaces your business hours and holidays. To use them later, you'll have to enter them
          again.
        </p>
      </ConfirmDialog>
      {saving.dialog}
      {phone.dialog}
    </main>
  );
}

interface BusinessDetailsProps {
  draft: Draft;
  phone: ReturnType<typeof useEmergencyPhone>;
  errors: Readonly<Record<string, string>>;
  onChange: (draft: Draft) => void;
}

function BusinessDetails({ draft, phone, errors, onChange }: BusinessDetailsProps) {
  return (
    <Section title="Business details" anchor="business">
      <div className={styles.details}>
        <TextField
          label="Business name"
          hint="Appears at the start of texts and at the top of the chat widget."
          autoComplete="organization"
          maxLength={60}
          value={draft.name}
          error={errors.business_name}
          onChange={(event) => onChange({ ...draft, name: event.target.value })}
        />
        <CountryField
          country={draft.country}
          error={errors.country}
          onChange={(country) => onChange({ ...draft, country })}
        />
        <TimeZoneField
          zone={draft.hours.timeZone}
          onChange={(timeZone) => onChange({ ...draft, hours: { ...draft.hours, timeZone } })}
        />
        <OtherTimeZones zone={draft.hours.timeZone} />
        <TextField
          label={EMERGENCY_PHONE}
          hint="Shown to customers while they wait for a reply, when you're away, or if chat is unavailable."
          type="tel"
          autoComplete="tel"
          value={phone.value.phone}
          error={phone.error}
          onChange={({ target }) => phone.set({ phone: target.value })}
        />
      </div>
    </Section>
  );
}

/** Returns the first validation error, prefixed with its day. */
function firstError(hoursErrors: ReadonlyMap<string, string>): string | undefined {
  const [first] = hoursErrors;
  if (!first) {
    return undefined;
  }
  const [key, message] = first;
  return key === "week" ? message : `${dayName(key.split(".")[0] as Day)}: ${message}`;
}

/** Repeats server errors in the save bar, because the field may be scrolled out of view. */
function describeFieldError(errors: Readonly<Record<string, string>>): string | undefined {
  const [field, message] = Object.entries(errors)[0] ?? [];
  const label = field && { business_name: "Business name", country: "Country" }[field];
  return label ? `${label}: ${message}` : message;
}
