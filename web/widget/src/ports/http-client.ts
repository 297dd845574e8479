/** HTTP client for chat-api. Every call has a timeout and never throws. */
import type {
  Message as ApiMessage,
  Contact,
  EditContact,
  MessagePage,
  Problem,
  SendMessageRequest,
  StartConversationRequest,
  StartConversationResponse,
  WidgetInfo,
} from "@deskbell/api-client";
import type { SendOutcome, Server } from "../chat/engine.ts";
import { EXPIRED_CODE, toMessage } from "../chat/frames.ts";
import { toSendMessage } from "../chat/outbox.ts";
import type { PendingMessage, RequestFailure } from "../chat/state.ts";

const TIMEOUT_MS = 10_000;
const PAGE_SIZE = 200;
const PAGE_URL_MAX = 2_048;

type Body = StartConversationRequest | SendMessageRequest | EditContact;

/** Identity verification state from the host site. */
export interface Login {
  /** Undefined while the chat still belongs to a previous visitor. */
  token(): string | undefined;
  /** The response to the last start request that included a token, plus that token. */
  started?: StartConversationResponse & { customer_token: string };
}

export interface HttpResponse {
  status: number;
  retryAfterMs: number;
  body: unknown;
}

export function createHttpClient(
  api: URL,
  locale: () => string,
  login: Login,
  canRollOver: (conversationId: string) => boolean,
): Server {
  const call = (path: string, token?: string, body?: Body, method = "POST") =>
    request(new URL(path, api), body ? method : "GET", token, body);

  let latestInfo: WidgetInfo | null = null;
  const info = async () => {
    const response = await call("widget");
    if (!isSuccess(response)) {
      return null;
    }
    latestInfo = response.body as WidgetInfo;
    return latestInfo;
  };

  return {
    info,
    async start({ token, visitor }, pending) {
      const sawNoCheckbox = visitor.phone && visitor.sms_consent === undefined;
      const lacksConsent = sawNoCheckbox && (latestInfo ?? (await info()))?.sms_opt_in_only;
      const customer_token = login.token();
      const response = await call("conversations", undefined, {
        ...toSendMessage(pending),
        ...visitor,
        ...(lacksConsent && { sms_consent: false }),
        ...(customer_token && { customer_token }),
        visitor_token: token,
        page_url: location.href.replace(/#.*/, "").slice(0, PAGE_URL_MAX),
        locale: locale(),
      });
      if (!isSuccess(response)) {
        return toFailure(response);
      }

      const started = response.body as StartConversationResponse;
      if (customer_token) {
        login.started = { ...started, customer_token };
      }
      return toStoredOutcome(started.message, pending, { conversationId: started.conversation_id });
    },
    async append(conversationId, token, pending) {
      const path = `conversations/${conversationId}/messages?rollover=${canRollOver(conversationId)}`;
      const response = await call(path, token, toSendMessage(pending));
      if (isSuccess(response)) {
        return toStoredOutcome(response.body as ApiMessage, pending);
      }
      return response?.status === 401 || response?.status === 404 ? { kind: "gone" } : toFailure(response);
    },
    async poll(conversationId, token, afterSeq, seenSeq) {
      const page = `conversations/${conversationId}/messages?after_seq=${afterSeq}&limit=${PAGE_SIZE}`;
      const response = await call(`${page}&seen_seq=${seenSeq}`, token);
      if (!isSuccess(response)) {
        return null;
      }
      const { messages, has_more, removed } = response.body as MessagePage;
      return { messages: messages.map(toMessage), hasMore: has_more, removed };
    },
    async contact({ conversationId, token, given }) {
      const response = await call(`conversations/${conversationId}/contact`, token, given, "PUT");
      return isSuccess(response)
        ? { kind: "stored", contact: response.body as Contact }
        : toFailure(response);
    },
  };
}

let hasExplainedRefusal = false;

export async function request(
  url: URL,
  method: string,
  token?: string,
  body?: object,
): Promise<HttpResponse | null> {
  const headers: Record<string, string> = {};
  if (token) {
    headers.Authorization = `Bearer ${token}`;
  }
  if (body) {
    headers["Content-Type"] = "application/json";
  }

  // Safari 15 lacks `AbortSignal.timeout`, but has its own timeouts.
  const signal = AbortSignal.timeout?.(TIMEOUT_MS);
  const init: RequestInit = { method, headers, body: JSON.stringify(body), credentials: "omit", signal };

  try {
    const response = await fetch(url, init);
    const retryAfterMs = Number(response.headers.get("Retry-After")) * 1_000 || 0;
    const body = await response.json();
    if (body?.code !== "origin_not_allowed") {
      return { status: response.status, retryAfterMs, body };
    }

    if (!hasExplainedRefusal) {
      console.warn(`Deskbell: ${body.title}: ${body.detail}.`);
    }
    hasExplainedRefusal = true;
    // Count this refusal as an outage, so that messages are sent once the owner allows the website.
    return null;
  } catch {
    return null;
  }
}

export function isSuccess(response: HttpResponse | null): response is HttpResponse & { status: 200 | 201 } {
  return response !== null && response.status < 300;
}

function toStoredOutcome(
  message: ApiMessage,
  { clientId }: PendingMessage,
  extra?: { conversationId: string },
): SendOutcome {
  return { kind: "stored", message: { ...toMessage(message), clientId }, ...extra };
}

export function toFailure(response: HttpResponse | null): RequestFailure {
  if (!response || response.status >= 500 || response.status === 429 || response.status === 408) {
    return { kind: "unreachable", retryAfterMs: response?.retryAfterMs ?? 0 };
  }
  const { code, errors = [] } = response.body as Partial<Problem>;
  if (code === EXPIRED_CODE) {
    return { kind: "expired" };
  }
  return { kind: "refused", fields: errors.map(({ pointer }) => pointer.slice(1)) };
}
