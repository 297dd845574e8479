/** Unsaved settings edits. Untouched fields track the stored values. */
import { useState } from "react";
import type { Settings } from "../types.ts";
import { type Change, differences, isEmpty, without } from "./merge.ts";

export interface Draft {
  /** The stored settings with edits applied. */
  value: Settings;
  /** The stored settings at the time of the first edit. */
  base: Settings;
  change: Change;
  dirty: boolean;
  set: (change: Change) => void;
  discard: () => void;
  /** Drops the saved changes and rebases any later edits onto the latest settings. */
  saved: (written: Change, now: Settings) => void;
}

export function useDraft(stored: Settings): Draft {
  const [edited, setEdited] = useState<{ base: Settings; change: Change } | null>(null);
  const change = edited ? differences(stored, edited.change) : {};
  return {
    value: { ...stored, ...change },
    base: edited?.base ?? stored,
    change,
    dirty: !isEmpty(change),
    set: (more) =>
      setEdited((known) => ({ base: known?.base ?? stored, change: { ...known?.change, ...more } })),
    discard: () => setEdited(null),
    saved: (written, now) =>
      setEdited((known) => {
        const left = known ? without(known.change, written) : {};
        return isEmpty(left) ? null : { base: now, change: left };
      }),
  };
}
