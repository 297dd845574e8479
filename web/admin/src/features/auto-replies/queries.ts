/** Fetches and updates auto-replies. */
import type { Schemas } from "@deskbell/api-client/admin";
import { queryOptions, useMutation, useQueryClient } from "@tanstack/react-query";
import { api, unwrap } from "../../api/client.ts";

export type AutoReplies = Required<Schemas["AutoAnswers"]>;

export const LANGUAGES: Readonly<Record<string, string>> = {
  en: "English",
  es: "Spanish",
  fr: "French",
  de: "German",
  pt: "Portuguese",
  ar: "Arabic",
};

const fetchAutoReplies = () => unwrap(api.GET("/api/v1/auto-answers")) as Promise<AutoReplies>;

export const autoRepliesQuery = queryOptions({
  queryKey: ["auto-answers"],
  queryFn: fetchAutoReplies,
  staleTime: 0,
});

/** Applies a change to the latest stored value, preserving teammates' other edits. */
export function useUpdateAutoReplies() {
  const queries = useQueryClient();
  return useMutation({
    scope: { id: "auto-answers" },
    mutationFn: async (change: (current: AutoReplies) => AutoReplies) =>
      unwrap(
        api.PUT("/api/v1/auto-answers", { body: change(await fetchAutoReplies()) }),
      ) as Promise<AutoReplies>,
    onSuccess: (stored) => {
      queries.setQueryData(autoRepliesQuery.queryKey, stored);
      // The previews include the emergency phone, which may have been set in another tab.
      void queries.invalidateQueries({ queryKey: ["site"] });
    },
    onError: () => void queries.invalidateQueries({ queryKey: autoRepliesQuery.queryKey }),
  });
}
