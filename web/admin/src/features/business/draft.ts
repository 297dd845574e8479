/** Unsaved edits to the business details and hours. */
import { useState } from "react";
import { type Change, differences, type Field, same } from "../notifications/settings/merge.ts";
import { useSave } from "../notifications/settings/save.ts";
import { type Saving, useSaving } from "../notifications/settings/saving.tsx";
import type { Settings } from "../notifications/types.ts";
import { zoneOf } from "./company-zone.ts";
import { DAYS, dayName, fromWire, type Hours, toWire, usualHours } from "./hours.ts";
import { ownTimeZone } from "./time-zones.ts";

const TIME_ZONE = "Time zone";

export interface Draft {
  name: string;
  /** `null` uses the server default. */
  country: string | null;
  always: boolean;
  /** Preserved while "Always open" is on, so toggling it doesn't lose the hours. */
  hours: Hours;
}

interface Edited {
  draft: Draft;
  set: (draft: Draft) => void;
  /** Labels of the fields with unsaved changes. */
  changed: readonly string[];
  discard: () => void;
  save: () => void;
  saving: Saving;
}

/** The draft picks up newer settings only when it has no unsaved changes. */
export function useDraft(settings: Settings, onSaved: (undo: () => Promise<unknown>) => void): Edited {
  const [base, setBase] = useState(settings);
  const [draft, set] = useState(() => draftOf(settings));
  const changed = changedLabels(base, draft);
  const undoing = useSave();
  const saving = useSaving((settled, now) => {
    setBase(now);
    // Keep edits made while the save was in flight.
    set((latest) => (latest === draft ? draftOf(now) : latest));
    const change = Object.fromEntries(
      Object.keys(settled).map((field) => [field, base[field as Field] ?? null]),
    );
    onSaved(() => undoing.mutateAsync({ change, base: now }));
  });
  const discard = () => {
    setBase(settings);
    set(draftOf(settings));
  };
  if (!saving.pending && changed.length === 0 && settings.version !== base.version) discard();
  return { draft, set, changed, discard, save: () => saving.save(changeOf(base, draft), base), saving };
}

function changedLabels(base: Settings, now: Draft): string[] {
  const before = draftOf(base);
  const [was, is] = [toWire(before.hours), toWire(now.hours)];
  const days = now.always ? [] : DAYS.filter((day) => !same(was.weekly[day], is.weekly[day]));
  const others = {
    "Always open": before.always !== now.always,
    Holidays: !now.always && !same(was.holidays, is.holidays),
    "Business name": before.name !== now.name,
    Country: before.country !== now.country,
  };
  const labels = [
    ...days.map(dayName),
    ...Object.entries(others).flatMap(([label, differs]) => (differs ? [label] : [])),
  ];
  const isMoved = was.time_zone !== is.time_zone;
  return isMoved || (labels.length > 0 && !isZoneKept(base, now)) ? [...labels, TIME_ZONE] : labels;
}

function draftOf(settings: Settings): Draft {
  const { business_name: name, country = null, opening_hours } = settings;
  const hours = opening_hours ? fromWire(opening_hours) : usualHours(zoneOf(settings) ?? ownTimeZone());
  return { name, country, always: !opening_hours, hours };
}

/** Whether the displayed zone applies without being saved. The server infers it from the hours, then the country. */
function isZoneKept(base: Settings, { always, country, hours }: Draft): boolean {
  if (!always) return zoneOf(base) !== null;
  const staysOfCountry = !base.opening_hours && country === (base.country ?? null);
  return hours.timeZone === (base.time_zone ?? (staysOfCountry ? base.local_time_zone : null));
}

function changeOf(base: Settings, draft: Draft): Change {
  const { name, country, always, hours } = draft;
  const change = differences(base, {
    business_name: name,
    country,
    opening_hours: always ? null : toWire(hours),
  });
  return changedLabels(base, draft).includes(TIME_ZONE) ? { ...change, time_zone: hours.timeZone } : change;
}
