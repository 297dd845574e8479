/** Saves quick reply changes. */

import type { QuickReplies, QuickReply } from "@deskbell/core/api/types.ts";
import { api, unwrap } from "../../api/client.ts";
import { queryClient } from "../../app/query-client.ts";
import { quickRepliesQuery } from "../../conversations/queries.ts";
import { type SettingsModel, type SettingsResource, useUpdateSettings } from "../../settings/save.ts";
import { type RepliesUpdate, upsertReply } from "./list-edits.ts";

const resource: SettingsResource<QuickReplies> = {
  query: quickRepliesQuery,
  put: ({ version, replies }) =>
    unwrap<QuickReplies>(api.PUT("/api/v1/quick-replies", { body: { version, replies } })),
};

/** Edits one reply. If it's new, or a teammate has removed it, saving adds it to the list. */
export function replyModel(
  initial: QuickReply,
): SettingsModel<QuickReplies, Pick<QuickReply, "title" | "body">> {
  const read = ({ replies }: QuickReplies) => replies.find(({ id }) => id === initial.id) ?? initial;
  return {
    resource,
    read,
    write: (stored, change) => ({
      ...stored,
      replies: upsertReply({ ...read(stored), ...change })(stored.replies),
    }),
    labels: { title: "Title", body: "Message" },
    normalize: ({ title, body }) => ({ title: title.trim(), body: body.trim() }),
  };
}

function putOptimistically(body: QuickReplies): Promise<QuickReplies> {
  const { queryKey } = quickRepliesQuery;
  const before = queryClient.getQueryData(queryKey);
  queryClient.setQueryData(queryKey, body);
  return resource.put(body).catch((error) => {
    queryClient.setQueryData(queryKey, before);
    throw error;
  });
}

export function useUpdateQuickReplies() {
  const { mutateAsync } = useUpdateSettings({ ...resource, put: putOptimistically });
  return (update: RepliesUpdate) => mutateAsync((stored) => ({ ...stored, replies: update(stored.replies) }));
}
