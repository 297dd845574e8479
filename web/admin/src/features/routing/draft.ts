/** Tracks unsaved routing edits. Unedited fields follow the server. */
import { useState } from "react";
import { same } from "../notifications/settings/merge.ts";
import { type Edit, type Field, fieldsOf, rebased } from "./merge.ts";
import type { Routing } from "./types.ts";

const only = (routing: Partial<Routing>, fields: readonly Field[]): Partial<Routing> =>
  Object.fromEntries(fields.map((field) => [field, routing[field]]));

function differing({ base, change }: Edit): Edit {
  const fields = fieldsOf(change).filter((field) => !same(base[field], change[field]));
  return { base: only(base, fields), change: only(change, fields) };
}

export function useDraft(stored: Routing) {
  const [typed, setTyped] = useState<Edit>({ base: {}, change: {} });
  const edit = differing(typed);
  return {
    edit,
    value: { ...stored, ...edit.change },
    set: (change: Partial<Routing>) =>
      setTyped((before) => ({
        base: { ...before.base, ...only(stored, fieldsOf(change)), ...differing(before).base },
        change: { ...before.change, ...change },
      })),
    /** Keeps edits made while the save was in flight. */
    saved: (sent: Partial<Routing>, now: Routing) =>
      setTyped(({ base, change }) => {
        const left = fieldsOf(change).filter((field) => !same(change[field], sent[field]));
        return rebased({ base: { ...base, ...sent }, change: only(change, left) }, now, "mine");
      }),
    replace: setTyped,
    discard: () => setTyped({ base: {}, change: {} }),
  };
}
