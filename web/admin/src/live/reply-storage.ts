/** Persists unconfirmed replies in browser storage. */

import type { StoredReply } from "@deskbell/core/live/state.ts";
import { LocalStore } from "../app/local-store.ts";

export const replyStorage = (userId: string) =>
  new LocalStore(`deskbell:answer:${userId}:`, (value) => (isStoredReply(value) ? value : null));

function isStoredReply(value: unknown): value is StoredReply {
  const { clientId, conversationId, body, files = [], writtenAt } = (value ?? {}) as Record<string, unknown>;
  const hasStrings = [clientId, conversationId, body].every((text) => typeof text === "string");
  return hasStrings && Array.isArray(files) && typeof writtenAt === "number";
}
