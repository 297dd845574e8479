/** A link to a chat can name the message or note that a search matched. */
import type { Conversation } from "@deskbell/core/api/types.ts";

const PREFIX = "match-";

/** It's in the hash because, unlike a search parameter, that doesn't carry over to the next chat. */
export function matchHash({ id, hit }: Conversation): { hash?: string } {
  const isInJobDetails = hit?.id === id;
  return hit?.id && !isInJobDetails ? { hash: PREFIX + hit.id } : {};
}

export function parseMatchHash(hash: string): string | undefined {
  return hash.startsWith(PREFIX) ? hash.slice(PREFIX.length) : undefined;
}
