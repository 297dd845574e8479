/** Unsaved edits to the business details and hours. */
import { useState } from "react";
import { dropUnchanged, isEqual } from "../../settings/merge.ts";
import { type Undo, useVersionedSettings } from "../../settings/use-versioned-settings.tsx";
import { browserTimeZone } from "../../time/zones.ts";
import { settingsModel } from "../notifications/settings/merge-and-save.ts";
import type { Settings, SettingsValues } from "../notifications/types.ts";
import { getBusinessTimeZone } from "./business-time-zone.ts";
import { DAYS, dayName, defaultHours, fromWire, type Hours, toWire } from "./hours.ts";

export const ALWAYS_OPEN = "Always open";
const TIME_ZONE = "Time zone";

export interface Draft {
  name: string;
  /** `null` uses the server default. */
  country: string | null;
  alwaysOpen: boolean;
  /** Preserved while "Always open" is on, so toggling it doesn't lose the hours. */
  hours: Hours;
}

/** Incomplete hours have no API format, so this page has its own draft. It picks up newer settings only when unchanged. */
export function useDraft(settings: Settings, afterSave: (undo?: Undo) => void) {
  const [base, setBase] = useState(settings);
  const [draft, set] = useState(() => toDraft(settings));
  const changed = changedLabels(base, draft);
  const saving = useVersionedSettings(settingsModel, settings);

  const onSaved = (undo: Undo | undefined, current: Settings) => {
    setBase(current);
    // Keep edits made while the save was in flight.
    set((latest) => (latest === draft ? toDraft(current) : latest));
    afterSave(undo);
  };
  const save = () => saving.save({ onSaved }, { base, change: toChange(base, draft) });
  const discard = () => {
    setBase(settings);
    set(toDraft(settings));
  };

  if (!saving.isSaving && changed.length === 0 && settings.version !== base.version) {
    discard();
  }

  return { draft, set, changed, discard, save, saving };
}

function changedLabels(base: Settings, current: Draft): string[] {
  const before = toDraft(base);
  const oldHours = toWire(before.hours);
  const newHours = toWire(current.hours);

  const days = current.alwaysOpen
    ? []
    : DAYS.filter((day) => !isEqual(oldHours.weekly[day], newHours.weekly[day]));
  const others = {
    [ALWAYS_OPEN]: before.alwaysOpen !== current.alwaysOpen,
    Holidays: !current.alwaysOpen && !isEqual(oldHours.holidays, newHours.holidays),
    "Business name": before.name !== current.name,
    Country: before.country !== current.country,
  };
  const labels = [
    ...days.map(dayName),
    ...Object.entries(others).flatMap(([label, differs]) => (differs ? [label] : [])),
  ];

  const isZoneChanged = oldHours.time_zone !== newHours.time_zone;
  const savesZone = isZoneChanged || (labels.length > 0 && !isZoneImplied(base, current));
  return savesZone ? [...labels, TIME_ZONE] : labels;
}

export function toDraft(settings: Settings): Draft {
  const { business_name: name, country = null, opening_hours: businessHours } = settings;
  const hours = businessHours
    ? fromWire(businessHours)
    : defaultHours(getBusinessTimeZone(settings) ?? browserTimeZone());
  return { name, country, alwaysOpen: !businessHours, hours };
}

/** Whether the displayed zone applies without being saved. The server infers it from the hours, then the country. */
function isZoneImplied(base: Settings, { alwaysOpen, country, hours }: Draft): boolean {
  if (!alwaysOpen) {
    return getBusinessTimeZone(base) !== null;
  }
  const followsCountry = !base.opening_hours && country === (base.country ?? null);
  return hours.timeZone === (base.time_zone ?? (followsCountry ? base.local_time_zone : null));
}

function toChange(base: Settings, draft: Draft): Partial<SettingsValues> {
  const { name, country, alwaysOpen, hours } = draft;
  const { change } = dropUnchanged<SettingsValues>({
    base,
    change: {
      business_name: name,
      country,
      opening_hours: alwaysOpen ? null : toWire(hours),
    },
  });

  if (!changedLabels(base, draft).includes(TIME_ZONE)) {
    return change;
  }
  const time_zone = hours.timeZone;
  // Quiet hours that were in the business's time zone move with it.
  const quiet = base.quiet_hours;
  const followsBusiness = quiet && quiet.time_zone === getBusinessTimeZone(base);
  return { ...change, time_zone, ...(followsBusiness && { quiet_hours: { ...quiet, time_zone } }) };
}
