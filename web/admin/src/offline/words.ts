/** What is said of an answer that waits for its writer, away from its chat. */
import type { Meanwhile } from "../live/state.ts";

export function toldOf({ by, said, isCustomer }: Meanwhile, to = "a customer"): string {
  if (isCustomer) return `${by ?? "A customer"} sent a new message.`;
  if (said !== null) return `${by ?? "Someone"} already replied to ${to}.`;
  return by ? `${by} closed the chat with ${to}.` : `The chat with ${to} was closed.`;
}
