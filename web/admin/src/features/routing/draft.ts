/** Tracks unsaved routing edits. Unedited fields follow the server. */
import { useState } from "react";
import { isEqual } from "../notifications/settings/merge.ts";
import { type Edit, type Field, fieldsOf, rebaseEdit } from "./merge.ts";
import type { Routing } from "./types.ts";

const pick = (routing: Partial<Routing>, fields: readonly Field[]): Partial<Routing> =>
  Object.fromEntries(fields.map((field) => [field, routing[field]]));

function dropUnchanged({ base, change }: Edit): Edit {
  const fields = fieldsOf(change).filter((field) => !isEqual(base[field], change[field]));
  return { base: pick(base, fields), change: pick(change, fields) };
}

export function useDraft(stored: Routing) {
  const [rawEdit, setRawEdit] = useState<Edit>({ base: {}, change: {} });
  const edit = dropUnchanged(rawEdit);
  return {
    edit,
    value: { ...stored, ...edit.change },
    set: (change: Partial<Routing>) =>
      setRawEdit((before) => ({
        base: { ...before.base, ...pick(stored, fieldsOf(change)), ...dropUnchanged(before).base },
        change: { ...before.change, ...change },
      })),
    /** Keeps edits made while the save was in flight. */
    markSaved: (sent: Partial<Routing>, current: Routing) =>
      setRawEdit(({ base, change }) => {
        const unsaved = fieldsOf(change).filter((field) => !isEqual(change[field], sent[field]));
        return rebaseEdit({ base: { ...base, ...sent }, change: pick(change, unsaved) }, current, "mine");
      }),
    replace: setRawEdit,
    discard: () => setRawEdit({ base: {}, change: {} }),
  };
}
