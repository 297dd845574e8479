/** Post-chat options available for this chat. Closing a chat never waits for them to load. */

import type { Conversation } from "@deskbell/core/api/types.ts";
import { nextReplyChannel } from "@deskbell/core/conversations/strings.ts";
import { useQuery } from "@tanstack/react-query";
import { postChatQuery } from "../../integrations/post-chat-query.ts";

export function usePostChat(chat: Conversation) {
  const { data } = useQuery(postChatQuery);

  const isRatingDue =
    !!data?.ask_rating && chat.status !== "closed" && !!chat.first_reply_at && !chat.was_asked;
  // The question appears only in the widget. A customer who gets replies by text or email has no reason to go back.
  const mayReturn = chat.seen_by_visitor > 0 && !nextReplyChannel(chat);
  const usesWidget = chat.visitor_online || mayReturn;

  return {
    hasEmail: !!data?.has_mail,
    canAskForReview: !!data?.review_url && !chat.blocked,
    /** Whether closing the chat now would show the customer the rating question. */
    willAskForRating: isRatingDue && usesWidget,
  };
}
