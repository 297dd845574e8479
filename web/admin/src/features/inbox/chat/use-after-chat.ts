/** What the company's settings offer for the end of this chat. Closing never waits for them. */
import { useQuery } from "@tanstack/react-query";
import type { Conversation } from "../../../api/types.ts";
import { afterChatQuery } from "../../connections/after-chat.ts";

export function useAfterChat({ status, first_reply_at, was_asked }: Conversation) {
  const { data } = useQuery(afterChatQuery);
  return {
    hasMail: !!data?.has_mail,
    /** Whether closing it now asks "Did we help you?" */
    wouldAsk: !!data?.ask_rating && status !== "closed" && !!first_reply_at && !was_asked,
  };
}
