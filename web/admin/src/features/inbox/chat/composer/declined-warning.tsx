/** Warns that the customer declined texts in a newer chat. */

import type { Conversation } from "@deskbell/core/api/types.ts";
import { DECLINED_WARNING, findDeclinedChat } from "@deskbell/core/conversations/reachability.ts";
import { nextReplyChannel } from "@deskbell/core/conversations/strings.ts";
import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import { sameCustomerQuery } from "../../../../conversations/queries.ts";
import styles from "./composer.module.css";

interface Props {
  conversation: Conversation;
  hasDraft: boolean;
}

export function DeclinedWarning({ conversation, hasDraft }: Props) {
  const isTexted = nextReplyChannel(conversation) === "text";
  const { data: others } = useQuery({ ...sameCustomerQuery(conversation), enabled: isTexted && hasDraft });
  const declined = findDeclinedChat(conversation, others);
  if (!declined) {
    return null;
  }
  return (
    <p className={styles.hint} role="status">
      <span>{DECLINED_WARNING}</span>
      <Link to="/inbox/$id" params={{ id: declined.id }} search={true}>
        Open that chat
      </Link>
    </p>
  );
}
