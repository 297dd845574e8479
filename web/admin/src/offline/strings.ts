/** Conflict text for toasts and notifications. */
import type { ReplyConflict } from "../live/state.ts";

export function describeReplyConflict({ by, said, isCustomer }: ReplyConflict, to = "a customer"): string {
  if (isCustomer) return `${by ?? "A customer"} sent a new message.`;
  if (said !== null) return `${by ?? "Someone"} already replied to ${to}.`;
  return by ? `${by} closed the chat with ${to}.` : `The chat with ${to} was closed.`;
}
