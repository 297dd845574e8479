/** Labels for unsent replies. */
import { blockedReplies } from "./outbox.ts";
import type { LiveState, ReplyConflict } from "./state.ts";

export function describeReplyConflict(
  { by, said, isCustomer, isOld }: ReplyConflict,
  to = "a customer",
): string {
  if (isOld) {
    return `Your reply to ${to} has waited over an hour.`;
  }
  if (isCustomer) {
    return `${by ?? "A customer"} sent a new message.`;
  }
  if (said !== null) {
    return `${by ?? "Someone"} already replied to ${to}.`;
  }
  return by ? `${by} closed the chat with ${to}.` : `The chat with ${to} was closed.`;
}

export const NO_NETWORK = "Waiting for connection";

/** A chat's first pending reply blocks the rest. */
export function sendStatusText(state: LiveState, chat: string): string {
  const [first] = blockedReplies(state, chat);
  if (!first) {
    return "Sending…";
  }
  return first.meanwhile ? "On hold until you review the reply above" : (first.reason ?? NO_NETWORK);
}
