/** Saves settings that the API versions. It responds with 409 if someone else saved first. */

import { Problem } from "@deskbell/core/api/problem.ts";
import { type FetchQueryOptions, useMutation } from "@tanstack/react-query";
import { queryClient } from "../app/query-client.ts";
import {
  dropUnchanged,
  type Edit,
  fieldsOf,
  findConflicts,
  type Mergers,
  pickFields,
  rebaseEdit,
} from "./merge.ts";

const ATTEMPTS_MAX = 4;

export interface Versioned {
  version: number;
}

export interface SettingsResource<Stored> {
  query: FetchQueryOptions<Stored, Error, Stored, string[]>;
  put: (body: Stored) => Promise<Stored>;
  /** Refreshes data that depends on these settings. */
  onSaved?: (latest: Stored) => void;
}

/** Maps a resource to the fields of one form. Each field is merged separately. */
export interface SettingsModel<Stored, Values> {
  resource: SettingsResource<Stored>;
  read: (stored: Stored) => Values;
  write: (stored: Stored, change: Partial<Values>) => Stored;
  labels: Readonly<Record<keyof Values, string>>;
  /** Formats a value for the conflict dialog. Returns `undefined` to use the default. */
  format?: (field: keyof Values, values: Values) => string | undefined;
  /** Cleans up input before it's compared or saved. */
  normalize?: (values: Values) => Values;
  mergers?: Mergers<Values>;
}

export class ConflictError<Values> extends Error {
  constructor(
    readonly theirs: Values,
    readonly mine: Values,
    readonly fields: readonly (keyof Values & string)[],
  ) {
    super("Someone else changed this while you were editing.");
  }
}

/** Applies `update` to the cached settings, and again to the latest ones after each 409 response. */
async function updateSettings<Stored extends Versioned>(
  { query, put, onSaved }: SettingsResource<Stored>,
  update: (current: Stored) => Stored,
): Promise<Stored> {
  const getCached = () => queryClient.getQueryData<Stored>(query.queryKey);
  const refetch = () => queryClient.fetchQuery({ ...query, staleTime: 0, retry: false });

  let current = getCached() ?? (await refetch());
  for (let attempt = 1; ; attempt += 1) {
    try {
      const body = update(current);
      const saved = body === current ? current : await put(body);

      const cached = getCached();
      const latest = cached && cached.version > saved.version ? cached : saved;
      queryClient.setQueryData<Stored>(query.queryKey, latest);
      onSaved?.(latest);
      return saved;
    } catch (error) {
      if (!Problem.is(error) || error.status !== 409 || attempt === ATTEMPTS_MAX) {
        throw error;
      }
      current = await refetch();
    }
  }
}

/** Runs a resource's saves one at a time, so that two quick toggles don't conflict. */
const scopeOf = <Stored>({ query }: SettingsResource<Stored>) => ({ id: query.queryKey.join("/") });

/** For changes that apply to any version, such as removing a list item. */
export function useUpdateSettings<Stored extends Versioned>(resource: SettingsResource<Stored>) {
  return useMutation({
    scope: scopeOf(resource),
    mutationFn: (update: (current: Stored) => Stored) => updateSettings(resource, update),
    // The save may have succeeded even though its response was lost.
    onError: () => void queryClient.invalidateQueries({ queryKey: resource.query.queryKey }),
  });
}

/** Merges an edit into the latest settings, or fails with `ConflictError`. `reverse` undoes what was written. */
export function useSaveEdit<Stored extends Versioned, Values>({
  resource,
  read,
  write,
  mergers,
}: SettingsModel<Stored, Values>) {
  return useMutation({
    scope: scopeOf(resource),
    mutationFn: async (edit: Edit<Values>) => {
      let written = edit;
      const saved = await updateSettings(resource, (current) => {
        const theirs = read(current);
        const conflicts = findConflicts(edit, theirs, mergers);
        if (conflicts.length > 0) {
          throw new ConflictError(theirs, { ...theirs, ...edit.change }, conflicts);
        }
        written = dropUnchanged(rebaseEdit(edit, theirs, "mine", mergers));
        return fieldsOf(written.change).length > 0 ? write(current, written.change) : current;
      });

      const fields = fieldsOf(written.change);
      const reverse: Edit<Values> = { base: pickFields<Values>(read(saved), fields), change: written.base };
      return { saved, reverse: fields.length > 0 ? reverse : undefined };
    },
  });
}
