/** Unsaved settings edits. Untouched fields track the stored values. */
import { useState } from "react";
import type { Settings } from "../types.ts";
import { diffSettings, isEmpty, type SettingsPatch, subtractPatch } from "./merge.ts";

export interface SettingsDraft {
  /** The stored settings with edits applied. */
  value: Settings;
  /** The stored settings at the time of the first edit. */
  base: Settings;
  change: SettingsPatch;
  dirty: boolean;
  set: (change: SettingsPatch) => void;
  discard: () => void;
  /** Drops the saved changes and rebases any later edits onto the latest settings. */
  markSaved: (written: SettingsPatch, latest: Settings) => void;
}

export function useSettingsDraft(stored: Settings): SettingsDraft {
  const [edited, setEdited] = useState<{ base: Settings; change: SettingsPatch } | null>(null);
  const change = edited ? diffSettings(stored, edited.change) : {};
  return {
    value: { ...stored, ...change },
    base: edited?.base ?? stored,
    change,
    dirty: !isEmpty(change),
    set: (patch) =>
      setEdited((previous) => ({
        base: previous?.base ?? stored,
        change: { ...previous?.change, ...patch },
      })),
    discard: () => setEdited(null),
    markSaved: (written, latest) =>
      setEdited((previous) => {
        const remaining = previous ? subtractPatch(previous.change, written) : {};
        return isEmpty(remaining) ? null : { base: latest, change: remaining };
      }),
  };
}
