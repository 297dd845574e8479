/** The emergency phone number on the Business page. The API stores it with the widget's settings. */
import { useMutation, useSuspenseQuery } from "@tanstack/react-query";
import { useState } from "react";
import { api, unwrap } from "../../api/client.ts";
import { Problem } from "../../api/problem.ts";
import { queryClient } from "../../app/query-client.ts";
import { toast, toastError, toastSaved } from "../../ui/toast.tsx";
import { siteQuery } from "../widget-settings/queries.ts";

export const EMERGENCY_PHONE = "Emergency phone number";

interface Edit {
  from: string;
  to: string;
}

class ConflictError extends Error {
  constructor(readonly theirs: string) {
    super(`A teammate just ${theirs ? `changed this to ${theirs}` : "removed this number"}.`);
  }
}

/** Writes onto the latest settings, so a teammate's changes to other fields are kept. */
async function savePhone({ from, to }: Edit): Promise<string> {
  const site = await unwrap(api.GET("/api/v1/site"));
  const current = site.emergency_phone ?? "";
  if (current !== from && current !== to) {
    queryClient.setQueryData(siteQuery.queryKey, site);
    throw new ConflictError(current);
  }
  const saved = await unwrap(
    api.PUT("/api/v1/site", { body: { ...site, emergency_phone: to.trim() || null } }),
  );
  queryClient.setQueryData(siteQuery.queryKey, saved);
  void queryClient.invalidateQueries({ queryKey: ["site"] });
  return saved.emergency_phone ?? "";
}

export function useEmergencyPhone() {
  const stored = useSuspenseQuery(siteQuery).data.emergency_phone ?? "";
  const [edit, setEdit] = useState<Edit | null>(null);
  const { mutate, reset, error, isPending } = useMutation({ mutationFn: savePhone });
  const isChanged = edit !== null && edit.to !== stored;
  const change = (next: Edit | null) => {
    if (error) reset();
    setEdit(next);
  };
  /** Runs after the rest of the page is saved, because the number is validated against the country. */
  const save = (undoRest?: () => Promise<unknown>) => {
    const undo = async (reverse?: Edit) => {
      await undoRest?.().catch((error) => toastError("Couldn't undo", error));
      if (reverse)
        await savePhone(reverse).catch((error) =>
          toastError("Couldn't restore the emergency phone number", error),
        );
    };
    if (!isChanged) return toastSaved(() => undo());
    mutate(edit, {
      onSuccess: (saved) => {
        setEdit((latest) => (latest && latest !== edit ? { ...latest, from: saved } : null));
        toastSaved(() => undo({ from: saved, to: edit.from }));
      },
      onError: (error) => {
        if (undoRest)
          toast({
            title: "Saved everything except the emergency phone number",
            action: { label: "Undo", run: () => undo() },
          });
        if (error instanceof ConflictError) setEdit((latest) => latest && { ...latest, from: error.theirs });
      },
    });
  };
  return {
    value: edit?.to ?? stored,
    error:
      (Problem.is(error) && error.fields.emergency_phone) ||
      (error instanceof ConflictError ? `${error.message} Save again to use yours.` : error?.message),
    isChanged,
    isPending,
    set: (to: string) => change({ from: edit?.from ?? stored, to }),
    discard: () => change(null),
    save,
  };
}
