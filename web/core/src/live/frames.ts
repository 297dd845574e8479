/** WebSocket frames. Unrecognized frames are dropped, since a newer server may add types. */
import type { Schemas } from "@deskbell/api-client/admin";

export type ClientFrame = Schemas["ClientFrame"];
export type ServerFrame = Schemas["ServerFrame"];

type Check = (value: unknown) => boolean;

const isString: Check = (value) => typeof value === "string";
const isOptionalString: Check = (value) => value === null || value === undefined || isString(value);
const isSeq: Check = (value) => Number.isSafeInteger(value) && (value as number) >= 0;
const isAuthor: Check = (value) => value === "visitor" || value === "agent";

function hasShape(fields: Record<string, Check>): Check {
  return (value) =>
    typeof value === "object" &&
    value !== null &&
    Object.entries(fields).every(([name, check]) => check((value as Record<string, unknown>)[name]));
}

const isPerson = hasShape({ id: isString, name: isString });
const isMessage = hasShape({
  id: isString,
  seq: isSeq,
  author: isAuthor,
  client_message_id: isString,
  body: isString,
  created_at: isString,
});
const isConversation = hasShape({
  id: isString,
  status: isString,
  last_seq: isSeq,
  last_message_at: isString,
});

const SHAPES: Record<ServerFrame["type"], Check> = {
  welcome: hasShape({ me: isPerson, epoch: isString }),
  conversation: hasShape({ conversation: isConversation }),
  deleted: hasShape({ conversation_id: isString }),
  message: hasShape({ conversation_id: isString, message: isMessage }),
  file: hasShape({ conversation_id: isString, seq: isSeq }),
  removed: hasShape({ conversation_id: isString, seq: isSeq }),
  typing: hasShape({ conversation_id: isString, author: isAuthor }),
  seen: hasShape({ conversation_id: isString, author: isAuthor, seq: isSeq }),
  delivery: hasShape({ conversation_id: isOptionalString, event_id: isString }),
  note: hasShape({ conversation_id: isString }),
  people: hasShape({}),
  presence: hasShape({ agents: (agents) => Array.isArray(agents) && agents.every(isPerson) }),
  error: hasShape({ code: isString }),
};

export function parseFrame(data: unknown): ServerFrame | null {
  if (typeof data !== "string") {
    return null;
  }
  let value: unknown;
  try {
    value = JSON.parse(data);
  } catch {
    return null;
  }
  const type = (value as { type?: unknown } | null)?.type;
  if (typeof type !== "string" || !Object.hasOwn(SHAPES, type)) {
    return null;
  }
  return SHAPES[type as ServerFrame["type"]](value) ? (value as ServerFrame) : null;
}
