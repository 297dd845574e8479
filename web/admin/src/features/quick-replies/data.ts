/** Saves quick reply changes. */
import { useMutation, useQueryClient } from "@tanstack/react-query";
import { api, the } from "../../api/client.ts";
import { Problem } from "../../api/problem.ts";
import type { QuickReplies } from "../../api/types.ts";
import { quickRepliesQuery } from "../../conversations/queries.ts";
import type { Change } from "./changes.ts";

const TRIES_MAX = 4;

/** Applies an update optimistically. On a version conflict, refetches and reapplies it. */
export function useChange() {
  const queries = useQueryClient();
  const { queryKey } = quickRepliesQuery;
  return useMutation({
    scope: { id: "quick-replies" },
    mutationFn: async (change: Change): Promise<QuickReplies> => {
      let known = queries.getQueryData(queryKey) ?? (await read());
      for (let tries = 1; ; tries += 1) {
        const body = { version: known.version, replies: change(known.replies) };
        queries.setQueryData(queryKey, { ...known, replies: body.replies });
        try {
          return await the<QuickReplies>(api.PUT("/api/v1/quick-replies", { body }));
        } catch (error) {
          queries.setQueryData(queryKey, known);
          if (!Problem.is(error) || error.status !== 409 || tries === TRIES_MAX) throw error;
          known = await read();
        }
      }
    },
    onSuccess: (stored) => queries.setQueryData(queryKey, stored),
  });
}

function read(): Promise<QuickReplies> {
  return the<QuickReplies>(api.GET("/api/v1/quick-replies"));
}
