/** Warnings to show before a reply is written. */
import type { Conversation } from "../api/types.ts";
import { lacksConsent, nextReplyChannel, undeliveredLabel } from "./strings.ts";

export type ReplyWarning =
  | { text: string; isUnreachable?: false }
  /** The text follows the customer's name. */
  | { text: string; isUnreachable: true; mustCall: boolean };

/** Warns when a reply may not reach the customer, or not in full. */
export function replyWarning(conversation: Conversation, draft: string): ReplyWarning | null {
  const { status, blocked, reach, visitor_left_at, phone_uri, email_uri } = conversation;
  if (status === "closed") {
    return {
      text: blocked
        ? "This chat is blocked, so only safety hazards notify anyone. Replying unblocks it."
        : "This chat is closed. Replying reopens it.",
    };
  }

  const { next } = reach;
  if (next?.by === "text" && [...draft.trim()].length > next.max_chars) {
    return { text: `Texts include only the first ${next.max_chars} characters, with a link to the rest.` };
  }
  if (undeliveredLabel(conversation)) {
    return null;
  }
  if (next?.text_only) {
    return {
      text: next.by
        ? "This number has texted or called you, so replies go by text and are hidden on the website."
        : `Replies can only go by text, and can't be delivered. ${next.why}`,
    };
  }

  const hasContact = !!(phone_uri || email_uri);
  // A chat that began with a text, call, or form has no website to leave.
  const hasNoWidget = hasContact && !conversation.visitor_online && !visitor_left_at;
  const isAway = visitor_left_at || hasNoWidget;
  if (!isAway || reach.state === "night" || nextReplyChannel(conversation)) {
    return null;
  }

  const { why } = next ?? reach;
  const state = hasNoWidget ? "won't get a reply from here" : "has left the website";
  const ending = hasContact ? "." : " and will see your reply if they return.";
  return {
    text: `${state}${ending}${why ? ` ${why}` : ""}`,
    isUnreachable: true,
    mustCall:
      lacksConsent(conversation) || ["silenced", "not_textable", "bad_number"].includes(next?.reason ?? ""),
  };
}

export const DECLINED_WARNING =
  "This number didn't agree to texts in a newer chat. Replies here are still texted.";

/** Consent applies to one chat, and anyone can type a number, so staff decide what a later refusal means. */
export function findDeclinedChat(
  conversation: Conversation,
  others: readonly Conversation[] = [],
): Conversation | undefined {
  if (nextReplyChannel(conversation) !== "text") {
    return undefined;
  }
  // Every other reason not to text a number would apply to this chat too.
  return others.find(
    (other) =>
      other.phone_uri === conversation.phone_uri &&
      nextReplyChannel(other) !== "text" &&
      Date.parse(other.created_at) > Date.parse(conversation.created_at),
  );
}
