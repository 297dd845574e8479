/** HTTP client for chat-api. Every call has a timeout and never throws. */
import type {
  Message as ApiMessage,
  ChangeContact,
  Contact,
  ConversationStarted,
  MessagePage,
  Problem,
  SendMessage,
  StartConversation,
  WidgetInfo,
} from "@deskbell/api-client";
import type { Outcome, Server } from "../chat/engine.ts";
import { messageFrom } from "../chat/frames.ts";
import { wire } from "../chat/outbox.ts";
import type { Pending, Refusal } from "../chat/state.ts";

const TIMEOUT_MS = 10_000;
const PAGE_SIZE = 200;
const PAGE_URL_MAX = 2_048;

type Body = StartConversation | SendMessage | ChangeContact;

/** Identity verification state from the host site. */
export interface Login {
  /** Undefined while the chat still belongs to a previous visitor. */
  token(): string | undefined;
  /** The response to the last start request that included a token, plus that token. */
  started?: ConversationStarted & { customer_token: string };
}

export interface Answer {
  status: number;
  retryAfterMs: number;
  body: unknown;
}

export function httpServer(api: URL, locale: () => string, login: Login): Server {
  const call = (path: string, token?: string, body?: Body, method = "POST") =>
    request(new URL(path, api), body ? method : "GET", token, body);
  return {
    async start({ token, visitor }, pending) {
      const customer_token = login.token();
      const answer = await call("conversations", undefined, {
        ...wire(pending),
        ...visitor,
        // Older servers reject this field.
        ...(customer_token && { customer_token }),
        visitor_token: token,
        page_url: location.href.replace(/#.*/, "").slice(0, PAGE_URL_MAX),
        locale: locale(),
      });
      if (!succeeded(answer)) return refusal(answer);
      const started = answer.body as ConversationStarted;
      if (customer_token) login.started = { ...started, customer_token };
      return stored(started.message, pending, { conversationId: started.conversation_id });
    },
    async append(conversationId, token, pending) {
      const answer = await call(`conversations/${conversationId}/messages`, token, wire(pending));
      if (succeeded(answer)) return stored(answer.body as ApiMessage, pending);
      return answer?.status === 401 || answer?.status === 404 ? { kind: "gone" } : refusal(answer);
    },
    async poll(conversationId, token, afterSeq, seenSeq) {
      const page = `conversations/${conversationId}/messages?after_seq=${afterSeq}&limit=${PAGE_SIZE}`;
      let answer = await call(`${page}&seen_seq=${seenSeq}`, token);
      // Older servers reject `seen_seq`.
      if (answer?.status === 400) answer = await call(page, token);
      if (!succeeded(answer)) return null;
      const { messages, has_more } = answer.body as MessagePage;
      return { messages: messages.map(messageFrom), hasMore: has_more };
    },
    async contact({ conversationId, token, given }) {
      const answer = await call(`conversations/${conversationId}/contact`, token, given, "PUT");
      return succeeded(answer) ? { kind: "stored", contact: answer.body as Contact } : refusal(answer);
    },
    async info() {
      const answer = await call("widget");
      return succeeded(answer) ? (answer.body as WidgetInfo) : null;
    },
  };
}

export async function request(
  url: URL,
  method: string,
  token?: string,
  body?: object,
): Promise<Answer | null> {
  const headers: Record<string, string> = {};
  if (token) headers.Authorization = `Bearer ${token}`;
  if (body) headers["Content-Type"] = "application/json";
  // Safari 15 lacks `AbortSignal.timeout`, but has its own timeouts.
  const signal = AbortSignal.timeout?.(TIMEOUT_MS);
  const init: RequestInit = { method, headers, body: JSON.stringify(body), credentials: "omit", signal };
  try {
    const response = await fetch(url, init);
    const retryAfterMs = Number(response.headers.get("Retry-After")) * 1_000 || 0;
    return { status: response.status, retryAfterMs, body: await response.json() };
  } catch {
    return null;
  }
}

export function succeeded(answer: Answer | null): answer is Answer & { status: 200 | 201 } {
  return answer !== null && answer.status < 300;
}

function stored(message: ApiMessage, { clientId }: Pending, more?: { conversationId: string }): Outcome {
  return { kind: "stored", message: { ...messageFrom(message), clientId }, ...more };
}

export function refusal(answer: Answer | null): Refusal {
  if (!answer || answer.status >= 500 || answer.status === 429 || answer.status === 408) {
    return { kind: "unreachable", retryAfterMs: answer?.retryAfterMs ?? 0 };
  }
  const { errors = [] } = answer.body as Partial<Problem>;
  return { kind: "refused", fields: errors.map(({ pointer }) => pointer.slice(1)) };
}
