/** Lists the groups a chat can be transferred to, in the assign dialog. */

import type { Conversation } from "@deskbell/core/api/types.ts";
import { useMutation, useQuery, useQueryClient } from "@tanstack/react-query";
import { api, unwrap } from "../../api/client.ts";
import { useMe } from "../../app/session.ts";
import { updateConversation } from "../../live/cache-updates.ts";
import { Avatar } from "../../ui/avatar.tsx";
import { toast, toastError } from "../../ui/toast.tsx";
import styles from "../inbox/chat/details/customer-details.module.css";
import { routingQuery } from "./queries.ts";
import type { Group } from "./shifts.ts";

export function TransferOptions({
  conversation,
  onClose,
}: {
  conversation: Conversation;
  onClose: () => void;
}) {
  const { id, group_id, status } = conversation;
  const queries = useQueryClient();
  const me = useMe();
  const groups = useQuery(routingQuery).data?.routing.groups ?? [];

  const { mutate } = useMutation({
    mutationFn: (group: Group) =>
      unwrap<Conversation>(
        api.POST("/api/v1/conversations/{id}/transfer", {
          params: { path: { id } },
          body: { group_id: group.id },
        }),
      ),
    onSuccess: (transferred, { name }) => {
      updateConversation(queries, transferred, me.id);
      void queries.invalidateQueries({ queryKey: ["timeline", id] });
      toast({ title: `Transferred to ${name}` });
    },
    onError: (error) => toastError("Couldn't transfer the chat", error),
  });

  if (!group_id || status === "closed") {
    return null;
  }
  return groups
    .filter((group) => group.id !== group_id)
    .map((group) => (
      <button
        key={group.id}
        type="button"
        className={styles.choice}
        onClick={() => {
          mutate(group);
          onClose();
        }}
      >
        <Avatar name={group.name} />
        <span>
          <bdi>Transfer to {group.name}</bdi>
          <small>Notifies the group. Anyone can claim the chat.</small>
        </span>
      </button>
    ));
}
