/** Sends a queued reply, only if its author is logged in and hasn't missed new messages. */
import type { Schemas } from "@deskbell/api-client/admin";
import { Problem, parseProblem } from "../api/problem.ts";
import type { Conversation, Me, Member, Message } from "../api/types.ts";
import { isLate, type ReplyConflict, SEND_TIMEOUT_MS, type StoredReply } from "./state.ts";

type Fetch = (path: string, init: RequestInit) => Promise<Response>;
type JsonRequest = <T>(path: string, body?: object) => Promise<T>;

/** "On my way" mustn't go out the next morning. */
const OLD_AFTER_MS = 60 * 60_000;

/** Returns the stored message, or a conflict for the author to resolve. Otherwise throws a `Problem`. */
export async function sendQueuedReply(
  reply: StoredReply,
  userId: string,
  send: Fetch = fetch,
): Promise<Message | ReplyConflict> {
  const request = jsonRequests(send);
  const { conversationId, clientId, body, files, claim, seenSeq } = reply;
  if ((await request<Me>("me")).id !== userId) {
    throw new Problem(401, { code: "other_user" });
  }

  const isOld = Date.now() - (reply.confirmedAt ?? reply.writtenAt) > OLD_AFTER_MS;
  if (isOld && seenSeq !== undefined) {
    // The server may have stored it just as the connection dropped.
    const newer = await fetchMessagesAfter(request, `conversations/${conversationId}`, seenSeq);
    const stored = newer.find((message) => message.client_message_id === clientId);
    return (
      stored ?? (await findConflict(request, reply, userId)) ?? { by: null, said: null, isOld, upTo: seenSeq }
    );
  }

  const post = (last_seen_seq?: number) =>
    request<Message>(`conversations/${conversationId}/messages`, {
      client_message_id: clientId,
      body,
      files,
      claim,
      last_seen_seq,
    });
  try {
    return await post(isLate(reply, Date.now()) ? seenSeq : undefined);
  } catch (error) {
    if (!Problem.is(error, "answered_meanwhile")) {
      throw error;
    }
    return (await findConflict(request, reply, userId)) ?? post();
  }
}

/** The server reports a conflict for any closed chat, even if the author knew it was closed. */
async function findConflict(
  request: JsonRequest,
  reply: StoredReply,
  userId: string,
): Promise<ReplyConflict | undefined> {
  const chatPath = `conversations/${reply.conversationId}`;
  const messages = await fetchMessagesAfter(request, chatPath, reply.seenSeq ?? 0);
  const others = messages.filter(({ agent, automatic }) => !automatic && agent?.id !== userId);

  const last = others.at(-1);
  const teammate = others.findLast(({ author }) => author === "agent");
  if (last && teammate) {
    return { by: teammate.agent?.name ?? teammate.by_link ?? null, said: teammate.body, upTo: last.seq };
  }
  if (last) {
    return { by: reply.to ?? null, said: last.body, isCustomer: true, upTo: last.seq };
  }

  if (reply.wasClosed || (await request<Conversation>(chatPath)).status !== "closed") {
    return undefined;
  }
  return {
    by: await fetchClosedBy(request, chatPath, userId).catch(() => null),
    said: null,
    upTo: reply.seenSeq ?? 0,
  };
}

async function fetchMessagesAfter(request: JsonRequest, chatPath: string, seq: number): Promise<Message[]> {
  const { messages, has_more } = await request<Schemas["Messages"]>(`${chatPath}/messages?after_seq=${seq}`);
  const last = messages.at(-1);
  return has_more && last
    ? [...messages, ...(await fetchMessagesAfter(request, chatPath, last.seq))]
    : messages;
}

async function fetchClosedBy(request: JsonRequest, chatPath: string, userId: string): Promise<string | null> {
  const [{ entries }, { users }] = await Promise.all([
    request<Schemas["Timeline"]>(`${chatPath}/timeline`),
    request<{ users: Member[] }>("users"),
  ]);
  const last = entries
    .filter((entry) => entry.type === "change")
    .findLast(({ action }) => /^conversation\.(close|block|reopen)$/.test(action));
  const user = users.find(({ email }) => email === last?.actor);
  if (!user || last?.action === "conversation.reopen") {
    return null;
  }
  return user.id === userId ? "You" : user.name;
}

const jsonRequests =
  (send: Fetch): JsonRequest =>
  async (path, body) => {
    const unreachable = () => Promise.reject(Problem.unreachable());
    const response = await send(`/api/v1/${path}`, {
      signal: AbortSignal.timeout(SEND_TIMEOUT_MS),
      ...(body && {
        method: "POST",
        headers: { "Content-Type": "application/json" },
        body: JSON.stringify(body),
      }),
    }).catch(unreachable);
    if (!response.ok) {
      throw await parseProblem(response);
    }
    return response.json().catch(unreachable);
  };
