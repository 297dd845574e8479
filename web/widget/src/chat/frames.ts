/** Parses server frames. Drops invalid and unknown frames, since a newer server may add types. */
import type { Message as ApiMessage, ServerFrame } from "@deskbell/api-client";
import type { Message } from "./timeline.ts";

/** The error code for a message that belongs in a new conversation. */
export const EXPIRED_CODE = "conversation_expired";

type Fields = Record<string, unknown>;

const isString = (value: unknown) => typeof value === "string";
const isNumber = (value: unknown) => Number.isSafeInteger(value) && (value as number) >= 0;
const isSeq = (value: unknown) => isNumber(value) && (value as number) > 0;
const isBoolean = (value: unknown) => typeof value === "boolean";
const isAuthor = (value: unknown) => value === "visitor" || value === "agent";

const SCHEMAS: Record<ServerFrame["type"], Record<string, (value: unknown) => boolean>> = {
  welcome: { last_seq: isNumber, epoch: isString, seen_by_agent: isNumber, seen_by_visitor: isNumber },
  message: { id: isString, seq: isSeq, author: isAuthor, body: isString, created_at: isString },
  ack: { client_message_id: isString, id: isString, seq: isSeq, created_at: isString },
  typing: { author: isAuthor },
  seen: { author: isAuthor, seq: isNumber },
  status: { open: isBoolean, closed: isBoolean },
  file: { seq: isSeq },
  removed: { seq: isSeq },
  error: { code: isString },
};

export function parseFrame(data: unknown): ServerFrame | null {
  try {
    const fields: Fields = JSON.parse(data as string);
    const type = fields.type as ServerFrame["type"];
    const isKnown = isString(type) && Object.hasOwn(SCHEMAS, type);
    return isKnown && !Object.entries(SCHEMAS[type]).some(([name, isValid]) => !isValid(fields[name]))
      ? (fields as ServerFrame)
      : null;
  } catch {
    return null;
  }
}

/** Converts an API message to a timeline message. */
export function toMessage(wire: ApiMessage): Message {
  const { id, seq, body, files, created_at, client_message_id } = wire;
  const author = wire.automatic ? "auto" : wire.author;
  return {
    id,
    seq,
    author,
    authorName: wire.author_name,
    body,
    files,
    createdAt: created_at,
    clientId: client_message_id ?? undefined,
    fromIntegration: wire.from_integration,
  };
}
