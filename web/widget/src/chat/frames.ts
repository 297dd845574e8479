/** Parses server frames. Drops invalid and unknown frames, since a newer server may add types. */
import type { Message as ApiMessage, ServerFrame } from "@deskbell/api-client";
import type { Message } from "./timeline.ts";

type Fields = Record<string, unknown>;

const isText = (value: unknown) => typeof value === "string";
const isNumber = (value: unknown) => Number.isSafeInteger(value) && (value as number) >= 0;
const isSeq = (value: unknown) => isNumber(value) && (value as number) > 0;
const isFlag = (value: unknown) => typeof value === "boolean";
const isAuthor = (value: unknown) => value === "visitor" || value === "agent";

const SHAPES: Record<ServerFrame["type"], Record<string, (value: unknown) => boolean>> = {
  welcome: { last_seq: isNumber, epoch: isText, seen_by_agent: isNumber, seen_by_visitor: isNumber },
  message: { id: isText, seq: isSeq, author: isAuthor, body: isText, created_at: isText },
  ack: { client_message_id: isText, id: isText, seq: isSeq, created_at: isText },
  typing: { author: isAuthor },
  seen: { author: isAuthor, seq: isNumber },
  status: { open: isFlag, closed: isFlag },
  file: { seq: isSeq },
  error: { code: isText },
};

export function parseFrame(data: unknown): ServerFrame | null {
  try {
    const fields: Fields = JSON.parse(data as string);
    const type = fields.type as ServerFrame["type"];
    const isKnown = isText(type) && Object.hasOwn(SHAPES, type);
    return isKnown && !Object.entries(SHAPES[type]).some(([name, fits]) => !fits(fields[name]))
      ? (fields as ServerFrame)
      : null;
  } catch {
    return null;
  }
}

/** Converts an API message to a timeline message. */
export function messageFrom(wire: ApiMessage): Message {
  const { id, seq, body, files, created_at, client_message_id } = wire;
  const author = wire.automatic ? "auto" : wire.author;
  return { id, seq, author, body, files, createdAt: created_at, clientId: client_message_id ?? undefined };
}
