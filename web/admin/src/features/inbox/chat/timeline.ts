/** Fetches a chat's timeline, excluding messages. */
import { queryOptions } from "@tanstack/react-query";
import { api, the } from "../../../api/client.ts";
import type { TimelineEntry } from "../../../api/types.ts";
import { nextLook, type Outgoing } from "../../connections/outgoing.ts";

export interface Timeline {
  entries: readonly TimelineEntry[];
  transcripts: readonly Outgoing[];
}

export const timelineQuery = (id: string) =>
  queryOptions({
    queryKey: ["timeline", id],
    queryFn: async ({ signal }): Promise<Timeline> => {
      const answer = api.GET("/api/v1/conversations/{id}/timeline", { params: { path: { id } }, signal });
      const { entries, transcripts } = await the(answer);
      return { entries: entries.filter((entry) => entry.type !== "message"), transcripts };
    },
    refetchInterval: ({ state }) => nextLook(state.data?.transcripts ?? [], Date.now()),
  });
