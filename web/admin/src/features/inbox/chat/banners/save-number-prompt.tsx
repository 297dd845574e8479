/** Offers to save a phone number that the customer typed inside a message. */

import type { Conversation } from "@deskbell/core/api/types.ts";
import { findPhoneNumbers } from "@deskbell/core/conversations/linkify.ts";
import { formatPhone } from "@deskbell/core/phone.ts";
import { useMutation, useQueries } from "@tanstack/react-query";
import { useMemo } from "react";
import { useLive } from "../../../../live/provider.tsx";
import { toastError } from "../../../../ui/toast.tsx";
import { useRequiresConsent } from "../../consent-checkbox.tsx";
import { textPreviewQuery } from "../../new-text/use-text-preview.ts";
import { useChatActions } from "../../use-chat-actions.ts";
import { OnlineOnlyButton } from "../online-only-button.tsx";
import styles from "./status-banners.module.css";

const MESSAGES_MAX = 30;
const CANDIDATES_MAX = 3;

/** Asks the server, which knows each country's numbering plan. */
export function useLastValidNumber(conversationId: string): string | undefined {
  const messages = useLive((state) => state.threads[conversationId]?.messages);
  const candidates = useMemo(() => {
    const recent = messages?.slice(-MESSAGES_MAX) ?? [];
    const numbers = recent.flatMap(({ author, body }) =>
      author === "visitor" ? findPhoneNumbers(body) : [],
    );
    return [...new Set(numbers.toReversed())].slice(0, CANDIDATES_MAX);
  }, [messages]);
  const previews = useQueries({ queries: candidates.map(textPreviewQuery) });
  const index = previews.findIndex(({ data }) => data?.reason !== "no_number");
  return previews[index]?.data && candidates[index];
}

interface Props {
  conversation: Conversation;
  /** Opens the dialog that also asks about consent. */
  onReview: () => void;
}

export function SaveNumberPrompt({ conversation, onReview }: Props) {
  const requiresConsent = useRequiresConsent();
  const number = useLastValidNumber(conversation.id);
  const { editContact } = useChatActions();
  const save = useMutation({
    mutationFn: (phone: string) => editContact(conversation, { phone }),
    onError: (error) => toastError("Couldn't save the number", error),
  });

  if (!number || formatPhone(number) === formatPhone(conversation.phone ?? "")) {
    return null;
  }

  return (
    <div className={styles.line}>
      <OnlineOnlyButton
        variant="quiet"
        busy={save.isPending}
        onClick={requiresConsent ? onReview : () => save.mutate(number)}
      >{`Save ${formatPhone(number)} as their number`}</OnlineOnlyButton>
    </div>
  );
}
