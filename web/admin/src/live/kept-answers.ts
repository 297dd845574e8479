/** Persists unconfirmed replies in browser storage. */
import { Kept } from "../app/kept.ts";
import type { Stored } from "./state.ts";

export const keptAnswers = (userId: string) =>
  new Kept(`deskbell:answer:${userId}:`, (value) => (isStored(value) ? value : null));

function isStored(value: unknown): value is Stored {
  const { clientId, conversationId, body, files = [], writtenAt } = (value ?? {}) as Record<string, unknown>;
  const texts = [clientId, conversationId, body].every((text) => typeof text === "string");
  return texts && Array.isArray(files) && typeof writtenAt === "number";
}
