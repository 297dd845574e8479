import { expect, test } from "vitest";
import { sendQueuedReply } from "../src/live/send-queued-reply.ts";
import type { StoredReply } from "../src/live/state.ts";

const STORED = { seq: 3, client_message_id: "a", author: "agent", agent: { id: "sam" } };
const minutesAgo = (minutes: number) => Date.now() - minutes * 60_000;

/** Sends a reply to an open chat that has gained `messages` since the reply was written. */
async function send(times: Pick<StoredReply, "writtenAt" | "confirmedAt">, messages: object[] = []) {
  const reply = { clientId: "a", conversationId: "c", body: "On my way", seenSeq: 2, lateAt: 0, ...times };
  const responses: Record<string, object> = {
    "/api/v1/me": { id: "sam" },
    "/api/v1/conversations/c": { status: "open" },
    "/api/v1/conversations/c/messages?after_seq=2": { messages },
    "/api/v1/conversations/c/messages": STORED,
  };

  let wasPosted = false;
  const result = await sendQueuedReply(reply, "sam", async (path, { method }) => {
    wasPosted ||= method === "POST";
    return Response.json(responses[path]);
  });
  return { result, wasPosted };
}

test("a reply that waited over an hour is sent only once its author confirms it", async () => {
  expect(await send({ writtenAt: minutesAgo(59) })).toMatchObject({ wasPosted: true });
  expect(await send({ writtenAt: minutesAgo(61) })).toMatchObject({
    wasPosted: false,
    result: { isOld: true },
  });
  expect(await send({ writtenAt: minutesAgo(61), confirmedAt: minutesAgo(1) })).toMatchObject({
    wasPosted: true,
  });
});

test("an old reply that reached the server before the connection dropped needs no confirmation", async () => {
  expect(await send({ writtenAt: minutesAgo(61) }, [STORED])).toEqual({ wasPosted: false, result: STORED });
});

test("a new message is a better reason to ask than the reply's age", async () => {
  const { result } = await send({ writtenAt: minutesAgo(61) }, [
    { seq: 3, author: "visitor", body: "Fixed it" },
  ]);
  expect(result).toMatchObject({ said: "Fixed it" });
});
