/** WebSocket frames. Unrecognized frames are dropped, since a newer server may add types. */
import type { Schemas } from "@deskbell/api-client/admin";

export type ClientFrame = Schemas["ClientFrame"];
export type ServerFrame = Schemas["ServerFrame"];

type Check = (value: unknown) => boolean;

const isText: Check = (value) => typeof value === "string";
const isTextOrNull: Check = (value) => value === null || value === undefined || isText(value);
const isSeq: Check = (value) => Number.isSafeInteger(value) && (value as number) >= 0;
const isAuthor: Check = (value) => value === "visitor" || value === "agent";

function hasAll(fields: Record<string, Check>): Check {
  return (value) =>
    typeof value === "object" &&
    value !== null &&
    Object.entries(fields).every(([name, check]) => check((value as Record<string, unknown>)[name]));
}

const isPerson = hasAll({ id: isText, name: isText });
const isMessage = hasAll({
  id: isText,
  seq: isSeq,
  author: isAuthor,
  client_message_id: isText,
  body: isText,
  created_at: isText,
});
const isConversation = hasAll({ id: isText, status: isText, last_seq: isSeq, last_message_at: isText });

const SHAPES: Record<ServerFrame["type"], Check> = {
  welcome: hasAll({ me: isPerson, epoch: isText }),
  conversation: hasAll({ conversation: isConversation }),
  deleted: hasAll({ conversation_id: isText }),
  message: hasAll({ conversation_id: isText, message: isMessage }),
  file: hasAll({ conversation_id: isText, seq: isSeq }),
  typing: hasAll({ conversation_id: isText, author: isAuthor }),
  seen: hasAll({ conversation_id: isText, author: isAuthor, seq: isSeq }),
  delivery: hasAll({ conversation_id: isTextOrNull, event_id: isText }),
  note: hasAll({ conversation_id: isText }),
  people: hasAll({}),
  presence: hasAll({ agents: (agents) => Array.isArray(agents) && agents.every(isPerson) }),
  error: hasAll({ code: isText }),
};

export function parseFrame(data: unknown): ServerFrame | null {
  if (typeof data !== "string") return null;
  let value: unknown;
  try {
    value = JSON.parse(data);
  } catch {
    return null;
  }
  const type = (value as { type?: unknown } | null)?.type;
  if (typeof type !== "string" || !Object.hasOwn(SHAPES, type)) return null;
  return SHAPES[type as ServerFrame["type"]](value) ? (value as ServerFrame) : null;
}
