/** Saves settings, reports errors, and prompts on conflicts. */
import { useQueryClient } from "@tanstack/react-query";
import { type ReactNode, useState } from "react";
import { Problem } from "../../../api/problem.ts";
import type { Settings } from "../types.ts";
import { ClashDialog } from "./clash-dialog.tsx";
import { type Change, isEmpty, only, without } from "./merge.ts";
import { Clash, took, useSave } from "./save.ts";

export interface Saving {
  save: (change: Change, base?: Settings) => void;
  /** The patch being saved. */
  pending: Change | null;
  problems: Readonly<Record<string, string>>;
  /** An error that isn't specific to a field. */
  trouble: string | null;
  /** The conflict dialog, for the caller to render. */
  dialog: ReactNode;
}

/** `onSaved` receives the resolved changes, the latest settings, and an undo patch if anything was written. */
export function useSaving(onSaved?: (settled: Change, now: Settings, earlier?: Change) => void): Saving {
  const queries = useQueryClient();
  const saving = useSave();
  const [clash, setClash] = useState<Clash | null>(null);
  const save = (change: Change, base?: Settings, settled = change) =>
    saving.mutate(
      { change, ...(base && { base }) },
      {
        onSuccess: ({ settings, earlier }) => onSaved?.(settled, settings, earlier),
        onError: (error) => {
          if (error instanceof Clash) setClash(error);
        },
      },
    );
  const { error } = saving;
  const problems = Problem.is(error) ? error.fields : {};
  const isPlain = error !== null && !(error instanceof Clash) && Object.keys(problems).length === 0;
  const leave = () => {
    setClash(null);
    saving.reset();
  };
  return {
    save,
    pending: saving.isPending ? saving.variables.change : null,
    problems,
    trouble: isPlain ? error.message : null,
    dialog: (
      <ClashDialog
        clash={clash}
        onClose={leave}
        onTheirs={() => {
          leave();
          if (!clash) return;
          const { theirs, change, fields } = clash;
          took(queries, theirs);
          // Still save the fields that don't conflict.
          const rest = without(change, only(change, fields));
          if (isEmpty(rest)) onSaved?.(change, theirs);
          else save(rest, theirs, change);
        }}
        onMine={() => {
          leave();
          if (clash) save(clash.change, clash.theirs);
        }}
      />
    ),
  };
}
