/** What one tab knows of the visitor's conversation, and the words in which it is told and in which it asks. */
import type { AnnouncedFile, ClientFrame, Contact, ServerFrame, WidgetInfo } from "@deskbell/api-client";
import type { Message, Timeline } from "./timeline.ts";

/** What the visitor says of themselves. */
export interface Visitor {
  name?: string;
  phone?: string;
  email?: string;
}

/** What the page says of them; `sub` is the website's own id, from its token. */
export interface Person extends Visitor {
  sub?: string;
}

/** What they hand in; `agrees_to_texts` if the sentence about texts stood under the number. */
export interface Given extends Visitor {
  agrees_to_texts?: boolean;
}

/** Who the visitor is for the server; `conversationId` is null until the first message is stored. */
export interface Identity {
  token: string;
  conversationId: string | null;
  visitor: Visitor;
  /** Not known to be stored. */
  given?: Given | undefined;
  /** They have said how to reach them, or that they stay. */
  asked?: boolean;
}

/** A message that is not known to be stored. */
export interface Pending {
  clientId: string;
  body: string;
  urgent: boolean;
  files?: AnnouncedFile[] | undefined;
  /** When it was written; the order in which messages are sent. */
  writtenAt: number;
  /** `unsent` could not be delivered and may be tried again, `refused` was rejected for what it says. */
  phase: "queued" | "sending" | "unsent" | "refused";
  attempts: number;
  /** Another tab is about to send it. */
  foreign: boolean;
}

export type ConnectionPhase = "off" | "connecting" | "live" | "waiting";

export interface ChatState {
  identity: Identity | null;
  timeline: Timeline;
  outbox: readonly Pending[];
  connection: ConnectionPhase;
  /** Failed connections in a row, or `REACHED`. */
  failures: number;
  epoch: string | null;
  /** What was there when the page first looked. Later messages are news, also those missed between two connections. */
  historyUpTo: number | null;
  seenByAgent: number;
  seenByVisitor: number;
  agentTypes: boolean;
  typingToldAt: number;
  presence: Extract<ServerFrame, { type: "status" }> | null;
  info: WidgetInfo | null;
  /** How the server would reach the visitor. */
  contact: Contact | null;
  contactOnItsWay: boolean;
  /** The server did not take what was given last. */
  contactRefused: boolean;
  /** The server has nothing to say; set while the first question for `info` fails. */
  unreachable: boolean;
  /** The server takes no message for the moment, and has said when it will. */
  busy: boolean;
  /** The conversation is no longer there for this visitor. */
  gone: boolean;
  /** A first message that was refused, with the fields at fault. */
  rejected: { body: string; fields: readonly string[] } | null;
  paused: boolean;
  /** Grows whenever a file may have arrived or been removed. */
  fileNews: number;
}

export type TimerName =
  | "reconnect"
  | "welcome"
  | "stable"
  | "ack"
  | "resend"
  | "adopt"
  | "gap"
  | "typing"
  | "contact";

/** How an attempt to store a message over HTTP ended badly. */
export type Refusal =
  | { kind: "unreachable"; retryAfterMs?: number }
  | { kind: "refused"; fields: readonly string[] }
  | { kind: "gone" };

export type ContactOutcome = { kind: "stored"; contact: Contact } | Refusal;

export type ChatEvent =
  | { type: "restored" | "shared"; identity: Identity | null; outbox: readonly Stored[] }
  | ({ type: "submitted"; visitor?: Given | undefined } & Omit<Stored, "writtenAt">)
  | { type: "contact_given"; given: Given | undefined }
  | { type: "contact_wanted" }
  | { type: "contact_answered"; given: Given | undefined; outcome: ContactOutcome }
  | { type: "retried"; clientId: string }
  | { type: "left" }
  | { type: "typed" }
  | { type: "looked" }
  | { type: "socket_opened" }
  | { type: "socket_closed"; code: number }
  | { type: "frame"; frame: ServerFrame }
  | { type: "timer"; name: TimerName }
  | { type: "stored"; clientId: string; message: Message; conversationId?: string }
  | { type: "not_stored"; clientId: string; refusal: Refusal }
  | { type: "polled"; messages: readonly Message[]; hasMore: boolean }
  | { type: "woke" }
  | { type: "paused" | "resumed" }
  | { type: "informed"; info: WidgetInfo | null };

/** The part of a pending message that outlives the page. */
export type Stored = Pick<Pending, "clientId" | "body" | "urgent" | "files" | "writtenAt">;

export type Effect =
  | { type: "connect"; conversationId: string }
  | { type: "disconnect" }
  | { type: "send"; frame: ClientFrame }
  | { type: "start"; identity: Identity; pending: Pending }
  | { type: "append"; conversationId: string; token: string; pending: Pending }
  | { type: "poll"; conversationId: string; token: string; afterSeq: number; seenSeq: number }
  | { type: "contact"; identity: Identity }
  | { type: "timer"; name: TimerName; ms: number }
  | { type: "cancel"; name: TimerName };

/** Time and chance, passed in. */
export interface Env {
  now: number;
  random: () => number;
  /** 32 random bytes in base64url. */
  token: () => string;
}

/** One step in progress: a copy of the state that the handlers change, and what they ask for. */
export interface Step extends Env {
  state: ChatState;
  effects: Effect[];
}
