/** The Business page: name, country, time zone, and hours. */
import { useSuspenseQuery } from "@tanstack/react-query";
import type { FormEvent } from "react";
import { useMe } from "../../app/session.ts";
import { showFault } from "../../ui/faults.ts";
import { TextField } from "../../ui/field.tsx";
import { Notice } from "../../ui/notice.tsx";
import { PageHeader } from "../../ui/page-header.tsx";
import { SaveBar } from "../../ui/save-bar.tsx";
import { Section } from "../../ui/section.tsx";
import { settingsQuery } from "../notifications/data.ts";
import type { Saving } from "../notifications/settings/saving.tsx";
import { CountryField } from "./country-field.tsx";
import { type Draft, useDraft } from "./draft.ts";
import { EMERGENCY_PHONE, useEmergencyPhone } from "./emergency-phone.ts";
import { HolidaysSection } from "./holidays-section.tsx";
import { type Day, dayName, fromWire, mistakes } from "./hours.ts";
import { OpenNowLine } from "./open-now-line.tsx";
import styles from "./page.module.css";
import { WeekEditor } from "./week-editor.tsx";
import { ZoneField } from "./zone-field.tsx";

export function BusinessPage() {
  const { data: settings } = useSuspenseQuery(settingsQuery);
  const canWrite = useMe().role === "admin";
  const phone = useEmergencyPhone();
  const { draft, set, changed, discard, save, saving } = useDraft(settings, phone.save);
  const saved = settings.opening_hours ? fromWire(settings.opening_hours) : null;
  const wrong = draft.always ? new Map<string, string>() : mistakes(draft.hours, saved?.week);
  const noName = draft.name.trim() === "" ? "Enter your business name." : undefined;
  const fault = firstOf(wrong) ?? noName;
  const submit = (event: FormEvent<HTMLElement>) => {
    event.preventDefault();
    if (fault) showFault(event.currentTarget);
    else if (changed.length > 0) save();
    else if (phone.isChanged) phone.save();
  };
  const trouble = troubleOf(saving);

  return (
    // Agents have no focusable fields here, so make the page focusable for keyboard scrolling.
    <main className="page" tabIndex={canWrite ? undefined : 0}>
      <PageHeader
        title="Business"
        text={<OpenNowLine hours={saved} />}
        actions={!canWrite && <small>Only administrators can edit these settings.</small>}
      />
      <form className={styles.form} onSubmit={submit} noValidate>
        <fieldset className={styles.all} disabled={!canWrite} aria-label="Business">
          <Business
            draft={draft}
            phone={phone}
            errors={{ ...saving.problems, ...(noName && { business_name: noName }) }}
            onChange={set}
          />
          <div className="columns">
            <WeekEditor draft={draft} wrong={wrong} canWrite={canWrite} onChange={set} />
            {!draft.always && (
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
          fault={fault ?? (phone.error && `${EMERGENCY_PHONE}: ${phone.error}`)}
          saving={saving.pending !== null || phone.isPending}
          onUndo={() => {
            discard();
            phone.discard();
          }}
          trouble={trouble && <Notice kind="bad">{trouble}</Notice>}
        />
      </form>
      {saving.dialog}
    </main>
  );
}

interface BusinessProps {
  draft: Draft;
  phone: ReturnType<typeof useEmergencyPhone>;
  errors: Readonly<Record<string, string>>;
  onChange: (draft: Draft) => void;
}

function Business({ draft, phone, errors, onChange }: BusinessProps) {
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
        <ZoneField
          zone={draft.hours.timeZone}
          onChange={(timeZone) => onChange({ ...draft, hours: { ...draft.hours, timeZone } })}
        />
        <TextField
          label={EMERGENCY_PHONE}
          hint="Shown to customers while they wait for a reply, when you're away, or if chat is unavailable."
          type="tel"
          autoComplete="tel"
          value={phone.value}
          error={phone.error}
          onChange={({ target }) => phone.set(target.value)}
        />
      </div>
    </Section>
  );
}

/** Returns the first validation error, prefixed with its day. */
function firstOf(wrong: ReadonlyMap<string, string>): string | undefined {
  const [first] = wrong;
  if (!first) return undefined;
  const [where, words] = first;
  return where === "week" ? words : `${dayName(where.split(".")[0] as Day)}: ${words}`;
}

/** Repeats server errors in the save bar, because the field may be scrolled out of view. */
function troubleOf({ trouble, problems }: Saving): string | undefined {
  const [field, words] = Object.entries(problems)[0] ?? [];
  const label = field && { business_name: "Business name", country: "Country" }[field];
  return trouble ?? (label ? `${label}: ${words}` : words);
}
