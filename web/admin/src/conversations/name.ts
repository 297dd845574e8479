/** What a conversation is called wherever it is shown. */
import type { Conversation } from "../api/types.ts";

export function nameOf({ name, email, phone }: Conversation): string {
  return name?.trim() || email?.trim() || phone?.trim() || "Visitor";
}
