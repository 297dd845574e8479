/**
 * Sends a queued reply from the page or service worker, only if its author is logged in and hasn't missed new messages.
 */
import type { Schemas } from "@deskbell/api-client/admin";
import { Problem } from "../api/problem.ts";
import type { Conversation, Me, Member, Message } from "../api/types.ts";
import { isLate, type Meanwhile, SEND_TIMEOUT_MS, type Stored } from "../live/state.ts";

/** Returns the stored message, or a conflict for the author to resolve. Otherwise throws a `Problem`. */
export async function sendChecked(answer: Stored, userId: string): Promise<Message | Meanwhile> {
  const { conversationId, clientId, body, files, claim, seenSeq } = answer;
  if ((await ask<Me>("me")).id !== userId) throw new Problem(401, { code: "other_user" });
  const post = (last_seen_seq?: number) =>
    ask<Message>(`conversations/${conversationId}/messages`, {
      client_message_id: clientId,
      body,
      files,
      claim,
      last_seen_seq,
    });
  try {
    return await post(isLate(answer, Date.now()) ? seenSeq : undefined);
  } catch (error) {
    if (!Problem.is(error, "answered_meanwhile")) throw error;
    return (await whatHappened(answer, userId)) ?? post();
  }
}

/** The server reports a conflict for any closed chat, even if the author knew it was closed. */
async function whatHappened(answer: Stored, userId: string): Promise<Meanwhile | undefined> {
  const chat = `conversations/${answer.conversationId}`;
  const messages = await readAfter(chat, answer.seenSeq ?? 0);
  const others = messages.filter(({ agent, automatic }) => !automatic && agent?.id !== userId);
  const last = others.at(-1);
  const colleague = others.findLast(({ author }) => author === "agent");
  if (last && colleague)
    return { by: colleague.agent?.name ?? colleague.by_link ?? null, said: colleague.body, upTo: last.seq };
  if (last) return { by: answer.to ?? null, said: last.body, isCustomer: true, upTo: last.seq };
  if (answer.wasClosed || (await ask<Conversation>(chat)).status !== "closed") return undefined;
  return { by: await whoClosed(chat, userId).catch(() => null), said: null, upTo: answer.seenSeq ?? 0 };
}

async function readAfter(chat: string, seq: number): Promise<Message[]> {
  const { messages, has_more } = await ask<Schemas["Messages"]>(`${chat}/messages?after_seq=${seq}`);
  const last = messages.at(-1);
  return has_more && last ? [...messages, ...(await readAfter(chat, last.seq))] : messages;
}

async function whoClosed(chat: string, userId: string): Promise<string | null> {
  const [{ entries }, { users }] = await Promise.all([
    ask<Schemas["Timeline"]>(`${chat}/timeline`),
    ask<{ users: Member[] }>("users"),
  ]);
  const last = entries
    .filter((entry) => entry.type === "change")
    .findLast(({ action }) => /^conversation\.(close|block|reopen)$/.test(action));
  const user = users.find(({ email }) => email === last?.actor);
  if (!user || last?.action === "conversation.reopen") return null;
  return user.id === userId ? "You" : user.name;
}

async function ask<T>(path: string, body?: object): Promise<T> {
  const unreachable = () => Promise.reject(Problem.unreachable());
  const response = await fetch(`/api/v1/${path}`, {
    signal: AbortSignal.timeout(SEND_TIMEOUT_MS),
    ...(body && {
      method: "POST",
      headers: { "Content-Type": "application/json" },
      body: JSON.stringify(body),
    }),
  }).catch(unreachable);
  if (response.ok) return response.json().catch(unreachable);
  const problem = await response.json().catch(() => null);
  throw new Problem(response.status, problem ?? {}, Number(response.headers.get("Retry-After")) || null);
}
