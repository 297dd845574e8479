/** Confirms removing a message, and says first whether the customer already has it. */

import type { Conversation, Message, TimelineEntry } from "@deskbell/core/api/types.ts";
import { useQuery, useQueryClient } from "@tanstack/react-query";
import { useEffect, useRef } from "react";
import { api, unwrap } from "../../../../api/client.ts";
import { conversationQuery } from "../../../../conversations/queries.ts";
import { useEngine } from "../../../../live/provider.tsx";
import { ConfirmDialog } from "../../../../ui/confirm-dialog.tsx";
import { Notice } from "../../../../ui/notice.tsx";
import { toast } from "../../../../ui/toast.tsx";
import { isEmail } from "../../../notifications/channel.ts";
import { useChatActions } from "../../use-chat-actions.ts";
import { timelineQuery } from "../timeline/timeline-query.ts";
import styles from "./remove-message-dialog.module.css";

interface Props {
  conversation: Conversation;
  message: Message;
  onClose: () => void;
}

const focusMessages = () => document.querySelector<HTMLElement>("[role=log]")?.focus();

export default function RemoveMessageDialog({ conversation, message, onClose }: Props) {
  const { id } = conversation;
  const engine = useEngine();
  const actions = useChatActions();
  const queries = useQueryClient();
  const { data: timeline } = useQuery({ ...timelineQuery(id), staleTime: 0 });

  const isReply = message.author === "agent";
  const sentAs = isReply ? findSentCopy(timeline?.entries ?? [], message) : undefined;
  const wasSeen = isReply && conversation.seen_by_visitor >= message.seq;

  // The button that opened the dialog is removed along with the message.
  const isRemoved = useRef(false);
  useEffect(() => () => void (isRemoved.current && setTimeout(focusMessages)), []);

  const remove = async () => {
    const params = { path: { id, message_id: message.id } };
    const { was_sent } = await unwrap(
      api.DELETE("/api/v1/conversations/{id}/messages/{message_id}", { params }),
    );
    isRemoved.current = true;

    engine.dispatch({ type: "reread", conversationId: id });
    void queries.invalidateQueries({ queryKey: ["timeline", id] });

    if (was_sent && !sentAs) {
      toast({
        title: "Removed, but already sent",
        text: "The customer was just sent a copy that can't be recalled.",
      });
    }

    // The message is gone, so a failure to read the chat again mustn't look like a failure to remove it.
    const updated = await queries
      .fetchQuery({ ...conversationQuery(id), staleTime: 0 })
      .catch(() => undefined);
    if (updated?.waiting_since && !conversation.waiting_since) {
      toast({
        title: "Needs a reply again",
        action: { label: "No reply needed", run: () => actions.markNoReplyNeeded(updated) },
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
