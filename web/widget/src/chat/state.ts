/** State, event, and effect types for one tab's chat state machine. */
import type { Attachment, ClientFrame, Contact, ServerFrame, WidgetInfo } from "@deskbell/api-client";
import type { Message, Timeline } from "./timeline.ts";

/** Details entered by the visitor. */
export interface Visitor {
  name?: string;
  phone?: string;
  email?: string;
}

/** Details supplied by the host page. `sub` is the site's user ID, from its token. */
export interface PageVisitor extends Visitor {
  sub?: string;
}

/** Submitted contact details. */
export interface ContactInput extends Visitor {
  /** Set if the SMS consent text was shown without a checkbox. */
  agrees_to_texts?: boolean;
  /** The state of the consent checkbox. */
  sms_consent?: boolean;
}

/** The visitor's credentials. `conversationId` is null until the first message is stored. */
export interface Identity {
  token: string;
  conversationId: string | null;
  visitor: Omit<ContactInput, "agrees_to_texts">;
  /** Contact details the server hasn't confirmed yet. */
  given?: ContactInput | undefined;
  /** The visitor has answered or dismissed the contact prompt. */
  asked?: boolean;
  /** The ID of the expired conversation that this one replaced. */
  replaces?: string;
}

/** A message the server hasn't confirmed yet. */
export interface PendingMessage {
  clientId: string;
  body: string;
  urgent: boolean;
  /** Calls off an emergency that the server guessed. */
  notUrgent?: boolean | undefined;
  files?: Attachment[] | undefined;
  /** Determines the send order. */
  writtenAt: number;
  /** `unsent` is a retryable delivery failure. `refused` means the server rejected the content. */
  phase: "queued" | "sending" | "unsent" | "refused";
  attempts: number;
  /** Another tab is about to send it. */
  foreign: boolean;
}

export type ConnectionPhase = "off" | "connecting" | "live" | "waiting";

export interface ChatState {
  identity: Identity | null;
  timeline: Timeline;
  outbox: readonly PendingMessage[];
  connection: ConnectionPhase;
  /** Consecutive connection failures, or `HTTP_REACHABLE`. */
  failures: number;
  epoch: string | null;
  /** The last `seq` at page load. Later messages count as new, even if missed while reconnecting. */
  historyUpTo: number | null;
  seenByAgent: number;
  seenByVisitor: number;
  agentTyping: boolean;
  typingSentAt: number;
  presence: Extract<ServerFrame, { type: "status" }> | null;
  info: WidgetInfo | null;
  /** The contact details stored on the server. */
  contact: Contact | null;
  contactInFlight: boolean;
  /** The server rejected the last contact update. */
  contactRefused: boolean;
  /** Set while the initial `info` request keeps failing. */
  unreachable: boolean;
  /** The server deferred a message with `Retry-After`. */
  busy: boolean;
  /** The visitor can no longer access the conversation. */
  gone: boolean;
  /** A rejected first message and its invalid fields. */
  rejected: { body: string; fields: readonly string[] } | null;
  paused: boolean;
  /** Incremented whenever a file may have been uploaded or removed. */
  fileNews: number;
}

export type TimerName =
  "reconnect" | "welcome" | "stable" | "ack" | "resend" | "adopt" | "gap" | "typing" | "contact";

export type RequestFailure =
  | { kind: "unreachable"; retryAfterMs?: number }
  | { kind: "refused"; fields: readonly string[] }
  | { kind: "gone" }
  /** The message belongs in a new conversation. */
  | { kind: "expired" };

export type ContactOutcome = { kind: "stored"; contact: Contact } | RequestFailure;

export type ChatEvent =
  | { type: "restored" | "shared"; identity: Identity | null; outbox: readonly PersistedMessage[] }
  | ({ type: "submitted"; visitor?: ContactInput | undefined } & Omit<PersistedMessage, "writtenAt">)
  | { type: "contact_given"; given: ContactInput | undefined }
  | { type: "contact_wanted" }
  | { type: "contact_answered"; given: ContactInput | undefined; outcome: ContactOutcome }
  | { type: "retried"; clientId: string }
  | { type: "left" }
  | { type: "typed" }
  | { type: "looked" }
  | { type: "socket_opened" }
  | { type: "socket_closed"; code: number }
  | { type: "frame"; frame: ServerFrame }
  | { type: "timer"; name: TimerName }
  | { type: "stored"; clientId: string; message: Message; conversationId?: string }
  | { type: "not_stored"; clientId: string; refusal: RequestFailure }
  | {
      type: "polled";
      messages: readonly Message[];
      hasMore: boolean;
      removed?: readonly number[] | undefined;
    }
  | { type: "woke" }
  | { type: "paused" | "resumed" }
  | { type: "informed"; info: WidgetInfo | null };

/** The fields of a pending message that are saved across page loads. */
export type PersistedMessage = Pick<
  PendingMessage,
  "clientId" | "body" | "urgent" | "notUrgent" | "files" | "writtenAt"
>;

export type Effect =
  | { type: "connect"; conversationId: string }
  | { type: "disconnect" }
  | { type: "send"; frame: ClientFrame }
  | { type: "start"; identity: Identity; pending: PendingMessage }
  | { type: "append"; conversationId: string; token: string; pending: PendingMessage }
  | { type: "poll"; conversationId: string; token: string; afterSeq: number; seenSeq: number }
  | { type: "contact"; identity: Identity }
  | { type: "timer"; name: TimerName; ms: number }
  | { type: "cancel"; name: TimerName };

/** Injected time and randomness. */
export interface Env {
  now: number;
  random: () => number;
  /** 32 random bytes in base64url. */
  token: () => string;
}

/** A transition in progress. Handlers mutate this copy of the state and append effects. */
export interface Step extends Env {
  state: ChatState;
  effects: Effect[];
}
