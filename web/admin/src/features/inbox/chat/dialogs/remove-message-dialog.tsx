/** Confirms removing a message, and says first whether the customer already has it. */

import type { Conversation, Message, TimelineEntry } from "@deskbell/core/api/types.ts";
import { useQuery, useQueryClient } from "@tanstack/react-query";
import { useState } from "react";
import { api, unwrap } from "../../../../api/client.ts";
import { useEngine } from "../../../../live/provider.tsx";
import { Checkbox } from "../../../../ui/checkbox.tsx";
import { ConfirmDialog } from "../../../../ui/confirm-dialog.tsx";
import { Notice } from "../../../../ui/notice.tsx";
import { toast } from "../../../../ui/toast.tsx";
import { isEmail } from "../../../notifications/channel.ts";
import { timelineQuery } from "../timeline/timeline-query.ts";
import styles from "./remove-message-dialog.module.css";
import { useFocusAfterRemoval } from "./use-focus-after-removal.ts";

interface Props {
  conversation: Conversation;
  message: Message;
  onClose: () => void;
}

export default function RemoveMessageDialog({ conversation, message, onClose }: Props) {
  const { id } = conversation;
  const engine = useEngine();
  const queries = useQueryClient();
  const { data: timeline } = useQuery({ ...timelineQuery(id), staleTime: 0 });

  const isReply = message.author === "agent";
  const sentAs = isReply ? findSentCopy(timeline?.entries ?? [], message) : undefined;
  const wasSeen = isReply && conversation.seen_by_visitor >= message.seq;

  const path = { id, message_id: message.id };
  const { data: preview } = useQuery({
    queryKey: ["removal", message.id],
    queryFn: ({ signal }) =>
      unwrap(
        api.GET("/api/v1/conversations/{id}/messages/{message_id}/removal", { params: { path }, signal }),
      ),
    enabled: isReply,
    gcTime: 0,
  });
  const [choice, setChoice] = useState<boolean>();
  const needsReply = preview?.can_restart_wait ? (choice ?? preview.needs_reply) : undefined;

  const onRemoved = useFocusAfterRemoval();

  const remove = async () => {
    const params = { path, query: needsReply === undefined ? {} : { needs_reply: needsReply } };
    const { was_sent } = await unwrap(
      api.DELETE("/api/v1/conversations/{id}/messages/{message_id}", { params }),
    );
    onRemoved();

    engine.dispatch({ type: "reread", conversationId: id });
    void queries.invalidateQueries({ queryKey: ["timeline", id] });

    if (was_sent && !sentAs) {
      toast({
        title: "Removed, but already sent",
        text: "The customer was just sent a copy that can't be recalled.",
      });
    }
  };

  return (
    <ConfirmDialog
      open
      onClose={onClose}
      title="Remove this message?"
      action="Remove permanently"
      onConfirm={remove}
    >
      <div className={styles.content}>
        {sentAs && (
          <Notice kind="warning">
            This reply was already {sentAs} to the customer. That copy can't be recalled.
          </Notice>
        )}
        {wasSeen && !sentAs && <Notice kind="warning">The customer has already seen this reply.</Notice>}
        {message.body && (
          <blockquote className={styles.quote} dir="auto">
            {message.body}
          </blockquote>
        )}
        <p>
          You and the customer will see “(Message removed)” instead.
          {message.files && " Its attachments will be deleted."}{" "}
          {isReply
            ? !sentAs && "It won't be texted or emailed."
            : "Notifications that your team already received will still show it."}
        </p>
        {needsReply !== undefined && (
          <Checkbox
            label="The customer still needs a reply"
            hint="Reminders resume, and the chat stays with whoever has it."
            checked={needsReply}
            onChange={setChoice}
          />
        )}
      </div>
    </ConfirmDialog>
  );
}

/** How the reply has left the server, if it has. */
function findSentCopy(
  entries: readonly TimelineEntry[],
  { seq, automatic }: Message,
): "texted" | "emailed" | undefined {
  const deliveries = entries.flatMap((entry) => (entry.type === "notice" ? [entry.delivery] : []));
  const sent = deliveries.find(({ replies, step }) => {
    const hasReply = replies && (replies.first_seq ?? replies.last_seq) <= seq && seq <= replies.last_seq;
    return hasReply && ["sending", "sent", "delivered", "unknown"].includes(step);
  });

  // A text that spans an auto-reply doesn't include it.
  if (!sent || automatic) {
    return undefined;
  }
  return isEmail(sent) ? "emailed" : "texted";
}
