/** Post-chat options available for this chat. Closing a chat never waits for them to load. */
import { useQuery } from "@tanstack/react-query";
import type { Conversation } from "../../../api/types.ts";
import { afterChatQuery } from "../../connections/after-chat.ts";

export function useAfterChat({ status, first_reply_at, was_asked }: Conversation) {
  const { data } = useQuery(afterChatQuery);
  return {
    hasMail: !!data?.has_mail,
    /** Whether closing the chat now would ask the customer for a rating. */
    wouldAsk: !!data?.ask_rating && status !== "closed" && !!first_reply_at && !was_asked,
  };
}
