/** Fetches and updates auto-replies. */
import type { Schemas } from "@deskbell/api-client/admin";
import { queryOptions, useMutation, useQueryClient } from "@tanstack/react-query";
import { api, the } from "../../../api/client.ts";

export type AutoAnswers = Required<Schemas["AutoAnswers"]>;

export const LANGUAGES: Readonly<Record<string, string>> = {
  en: "English",
  es: "Spanish",
  fr: "French",
  de: "German",
  pt: "Portuguese",
  ar: "Arabic",
};

const read = () => the(api.GET("/api/v1/auto-answers")) as Promise<AutoAnswers>;

export const autoAnswersQuery = queryOptions({ queryKey: ["auto-answers"], queryFn: read, staleTime: 0 });

/** Applies a change to the latest stored value, preserving teammates' other edits. */
export function useChange() {
  const queries = useQueryClient();
  return useMutation({
    scope: { id: "auto-answers" },
    mutationFn: async (change: (known: AutoAnswers) => AutoAnswers) =>
      the(api.PUT("/api/v1/auto-answers", { body: change(await read()) })) as Promise<AutoAnswers>,
    onSuccess: (stored) => {
      queries.setQueryData(autoAnswersQuery.queryKey, stored);
      // The previews include the emergency phone, which may have been set in another tab.
      void queries.invalidateQueries({ queryKey: ["site"] });
    },
    onError: () => void queries.invalidateQueries({ queryKey: autoAnswersQuery.queryKey }),
  });
}
