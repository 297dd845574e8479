/** Consent applies to one chat, and anyone can type a number, so staff decide what a later refusal means. */
import { useQuery } from "@tanstack/react-query";
import { Link } from "@tanstack/react-router";
import type { Conversation } from "../../../api/types.ts";
import { sameCustomerQuery } from "../../../conversations/queries.ts";
import { nextReplyChannel } from "../strings.ts";
import styles from "./composer.module.css";

interface Props {
  conversation: Conversation;
  hasDraft: boolean;
}

export function DeclinedWarning({ conversation, hasDraft }: Props) {
  const isTexted = nextReplyChannel(conversation) === "text";
  const { data: others } = useQuery({ ...sameCustomerQuery(conversation), enabled: isTexted && hasDraft });
  // Every other reason not to text a number would apply to this chat too.
  const declined = others?.find(
    (other) =>
      other.phone_uri === conversation.phone_uri &&
      nextReplyChannel(other) !== "text" &&
      Date.parse(other.created_at) > Date.parse(conversation.created_at),
  );
  if (!isTexted || !declined) return null;
  return (
    <p className={styles.hint} role="status">
      <span>This number didn't agree to texts in a newer chat. Replies here are still texted.</span>
      <Link to="/inbox/$id" params={{ id: declined.id }} search={true}>
        Open that chat
      </Link>
    </p>
  );
}
