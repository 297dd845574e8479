/** Unsaved edits to the business details and hours. */
import { useState } from "react";
import {
  diffSettings,
  isEqual,
  type SettingsField,
  type SettingsPatch,
} from "../notifications/settings/merge.ts";
import { useSaveSettings } from "../notifications/settings/save.ts";
import { type SaveFlow, useSaveFlow } from "../notifications/settings/use-save-flow.tsx";
import type { Settings } from "../notifications/types.ts";
import { getBusinessTimeZone } from "./business-time-zone.ts";
import { DAYS, dayName, defaultHours, fromWire, type Hours, toWire } from "./hours.ts";
import { browserTimeZone } from "./time-zones.ts";

const TIME_ZONE = "Time zone";

export interface Draft {
  name: string;
  /** `null` uses the server default. */
  country: string | null;
  alwaysOpen: boolean;
  /** Preserved while "Always open" is on, so toggling it doesn't lose the hours. */
  hours: Hours;
}

interface DraftState {
  draft: Draft;
  set: (draft: Draft) => void;
  /** Labels of the fields with unsaved changes. */
  changed: readonly string[];
  discard: () => void;
  save: () => void;
  saving: SaveFlow;
}

/** The draft picks up newer settings only when it has no unsaved changes. */
export function useDraft(settings: Settings, onSaved: (undo: () => Promise<unknown>) => void): DraftState {
  const [base, setBase] = useState(settings);
  const [draft, set] = useState(() => toDraft(settings));
  const changed = changedLabels(base, draft);
  const undoMutation = useSaveSettings();
  const saving = useSaveFlow((settled, current) => {
    setBase(current);
    // Keep edits made while the save was in flight.
    set((latest) => (latest === draft ? toDraft(current) : latest));
    const change = Object.fromEntries(
      Object.keys(settled).map((field) => [field, base[field as SettingsField] ?? null]),
    );
    onSaved(() => undoMutation.mutateAsync({ change, base: current }));
  });
  const discard = () => {
    setBase(settings);
    set(toDraft(settings));
  };
  if (!saving.pending && changed.length === 0 && settings.version !== base.version) discard();
  return { draft, set, changed, discard, save: () => saving.save(toChange(base, draft), base), saving };
}

function changedLabels(base: Settings, current: Draft): string[] {
  const before = toDraft(base);
  const [oldHours, newHours] = [toWire(before.hours), toWire(current.hours)];
  const days = current.alwaysOpen
    ? []
    : DAYS.filter((day) => !isEqual(oldHours.weekly[day], newHours.weekly[day]));
  const others = {
    "Always open": before.alwaysOpen !== current.alwaysOpen,
    Holidays: !current.alwaysOpen && !isEqual(oldHours.holidays, newHours.holidays),
    "Business name": before.name !== current.name,
    Country: before.country !== current.country,
  };
  const labels = [
    ...days.map(dayName),
    ...Object.entries(others).flatMap(([label, differs]) => (differs ? [label] : [])),
  ];
  const isZoneChanged = oldHours.time_zone !== newHours.time_zone;
  return isZoneChanged || (labels.length > 0 && !isZoneImplied(base, current))
    ? [...labels, TIME_ZONE]
    : labels;
}

function toDraft(settings: Settings): Draft {
  const { business_name: name, country = null, opening_hours: business_hours } = settings;
  const hours = business_hours
    ? fromWire(business_hours)
    : defaultHours(getBusinessTimeZone(settings) ?? browserTimeZone());
  return { name, country, alwaysOpen: !business_hours, hours };
}

/** Whether the displayed zone applies without being saved. The server infers it from the hours, then the country. */
function isZoneImplied(base: Settings, { alwaysOpen, country, hours }: Draft): boolean {
  if (!alwaysOpen) return getBusinessTimeZone(base) !== null;
  const followsCountry = !base.opening_hours && country === (base.country ?? null);
  return hours.timeZone === (base.time_zone ?? (followsCountry ? base.local_time_zone : null));
}

function toChange(base: Settings, draft: Draft): SettingsPatch {
  const { name, country, alwaysOpen, hours } = draft;
  const change = diffSettings(base, {
    business_name: name,
    country,
    opening_hours: alwaysOpen ? null : toWire(hours),
  });
  return changedLabels(base, draft).includes(TIME_ZONE) ? { ...change, time_zone: hours.timeZone } : change;
}
