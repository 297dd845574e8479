/** Post-chat options available for this chat. Closing a chat never waits for them to load. */

import type { Conversation } from "@deskbell/core/api/types.ts";
import { useQuery } from "@tanstack/react-query";
import { postChatQuery } from "../../integrations/post-chat-query.ts";

export function usePostChat({ status, first_reply_at, was_asked }: Conversation) {
  const { data } = useQuery(postChatQuery);
  return {
    hasEmail: !!data?.has_mail,
    /** Whether closing the chat now would ask the customer for a rating. */
    willAskForRating: !!data?.ask_rating && status !== "closed" && !!first_reply_at && !was_asked,
  };
}
