/** Saves quick reply changes. */
import { useMutation, useQueryClient } from "@tanstack/react-query";
import { api, unwrap } from "../../api/client.ts";
import { Problem } from "../../api/problem.ts";
import type { QuickReplies } from "../../api/types.ts";
import { quickRepliesQuery } from "../../conversations/queries.ts";
import type { RepliesUpdate } from "./changes.ts";

const ATTEMPTS_MAX = 4;

/** Applies an update optimistically. On a version conflict, refetches and reapplies it. */
export function useUpdateQuickReplies() {
  const queries = useQueryClient();
  const { queryKey } = quickRepliesQuery;
  return useMutation({
    scope: { id: "quick-replies" },
    mutationFn: async (change: RepliesUpdate): Promise<QuickReplies> => {
      let current = queries.getQueryData(queryKey) ?? (await fetchQuickReplies());
      for (let attempt = 1; ; attempt += 1) {
        const body = { version: current.version, replies: change(current.replies) };
        queries.setQueryData(queryKey, { ...current, replies: body.replies });
        try {
          return await unwrap<QuickReplies>(api.PUT("/api/v1/quick-replies", { body }));
        } catch (error) {
          queries.setQueryData(queryKey, current);
          if (!Problem.is(error) || error.status !== 409 || attempt === ATTEMPTS_MAX) throw error;
          current = await fetchQuickReplies();
        }
      }
    },
    onSuccess: (stored) => queries.setQueryData(queryKey, stored),
  });
}

function fetchQuickReplies(): Promise<QuickReplies> {
  return unwrap<QuickReplies>(api.GET("/api/v1/quick-replies"));
}
