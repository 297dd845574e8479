/** Offers to save a phone number that the customer typed inside a message. */

import type { Conversation } from "@deskbell/core/api/types.ts";
import { linkify } from "@deskbell/core/conversations/linkify.ts";
import { formatPhone } from "@deskbell/core/phone.ts";
import { useMutation } from "@tanstack/react-query";
import { useMemo } from "react";
import { useLive } from "../../../live/provider.tsx";
import { toastError } from "../../../ui/toast.tsx";
import { useChatActions } from "../use-chat-actions.ts";
import { OnlineOnlyButton } from "./online-only-button.tsx";
import styles from "./status-banners.module.css";

const MESSAGES_MAX = 30;

export function SaveNumberPrompt({ conversation }: { conversation: Conversation }) {
  const messages = useLive((state) => state.threads[conversation.id]?.messages);
  const number = useMemo(
    () =>
      messages
        ?.slice(-MESSAGES_MAX)
        .flatMap(({ author, body }) => (author === "visitor" ? linkify(body) : []))
        .findLast(({ href }) => href?.startsWith("tel:"))?.text,
    [messages],
  );
  const { editContact } = useChatActions();
  const save = useMutation({
    mutationFn: (phone: string) => editContact(conversation, { phone }),
    onError: (error) => toastError("Couldn't save the number", error),
  });
  if (!number || formatPhone(number) === formatPhone(conversation.phone ?? "")) return null;
  return (
    <div className={styles.line}>
      <OnlineOnlyButton
        variant="quiet"
        busy={save.isPending}
        onClick={() => save.mutate(number)}
      >{`Save ${formatPhone(number)} as their number`}</OnlineOnlyButton>
    </div>
  );
}
