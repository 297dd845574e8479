/** Live state: open chats, the outbox, and teammate presence. */
import type { Schemas } from "@deskbell/api-client/admin";
import type { Attachment, Conversation, Message } from "../api/types.ts";
import type { ClientFrame, ServerFrame } from "./frames.ts";
import type { Thread } from "./thread.ts";

/** A teammate with the admin panel open. */
export type Agent = Schemas["PresentAgent"];

/** Chat activity that happened while a reply was queued. */
export interface ReplyConflict {
  by: string | null;
  /** The latest teammate reply, or else the latest customer message. Null if the chat was only closed. */
  said: string | null;
  isCustomer?: true;
  /** Nothing has happened, but the reply has waited so long that it may no longer be true. */
  isOld?: true;
  /** The `seq` of the last message this conflict covers. */
  upTo: number;
}

/** The persisted part of an unsent reply. Older releases didn't store the fields after `writtenAt`. */
export interface StoredReply {
  clientId: string;
  conversationId: string;
  body: string;
  /** Uploaded after the server stores the reply. */
  files?: Attachment[];
  /** Determines the send order within a chat. */
  writtenAt: number;
  /** The customer's name. */
  to?: string;
  /** The last message the author had seen. */
  seenSeq?: number;
  /** The chat was unassigned, so the first reply claims it. */
  claim?: boolean;
  /** The author knew the chat was closed. */
  wasClosed?: boolean;
  /** After this time, the reply is only sent if nothing has happened since `seenSeq`. */
  lateAt?: number;
  /** When the author last chose to send it anyway. */
  confirmedAt?: number;
  /** Why sending failed, shared with other tabs: the server's reason, or empty when offline. */
  heldBy?: string | undefined;
  /** A conflict the author must resolve. */
  meanwhile?: ReplyConflict | undefined;
}

/** A reply the server hasn't confirmed. */
export interface PendingReply extends StoredReply {
  /**
   * - `unsent`: failed, and retried periodically.
   * - `refused`: rejected for its content.
   * - `elsewhere`: another tab is sending it.
   * - `overtaken`: the author must resolve a conflict.
   */
  phase: "queued" | "sending" | "unsent" | "refused" | "elsewhere" | "overtaken";
  attempts: number;
  /** Why the server didn't accept the reply. */
  reason: string | null;
}

export const isLate = ({ lateAt }: StoredReply, now: number) => lateAt !== undefined && now > lateAt;

/** Pages send under a shared lock. The service worker needs it exclusively. */
export const SEND_LOCK = "deskbell:send";
/** Otherwise, a stalled request takes minutes to fail. */
export const SEND_TIMEOUT_MS = 15_000;

type ConnectionStatus = "off" | "connecting" | "live" | "waiting" | "ended";

export interface LiveState {
  connection: ConnectionStatus;
  /** The current user's ID, from the `welcome` frame. */
  me: string | null;
  /** Changes when the server's database is rolled back, invalidating sequence numbers. */
  epoch: string | null;
  /** Consecutive connection failures. */
  failures: number;
  /** Online teammates, including the current user. */
  agents: readonly Agent[];
  /** Followed chats. `recent` lists their IDs, most recently used last. */
  threads: Readonly<Record<string, Thread>>;
  recent: readonly string[];
  outbox: readonly PendingReply[];
  activeChatId: string | null;
  typingSentAt: number;
  /** The formatted time of the cached chats, while the installed app is offline. */
  asOf: string | null;
}

export const INITIAL_STATE: LiveState = {
  connection: "off",
  me: null,
  epoch: null,
  failures: 0,
  agents: [],
  threads: {},
  recent: [],
  outbox: [],
  activeChatId: null,
  typingSentAt: 0,
  asOf: null,
};

export type SendFailure =
  { kind: "passing"; retryAfterMs: number; reason?: string } | { kind: "refused"; reason: string };

export type LiveEvent =
  | { type: "started"; outbox: readonly StoredReply[] }
  | { type: "stopped" | "woke" }
  | { type: "socket_opened" }
  | { type: "socket_closed"; code: number }
  | { type: "frame"; frame: ServerFrame }
  | { type: "timer"; name: string }
  | { type: "opened"; conversation: Conversation }
  | { type: "heard"; conversation: Conversation }
  | { type: "looked"; conversationId: string | null }
  | { type: "older_wanted"; conversationId: string }
  | {
      type: "loaded";
      conversationId: string;
      afterSeq: number;
      messages: readonly Message[];
      hasMore: boolean;
    }
  | { type: "cut"; asOf: string | null }
  | { type: "recalled"; conversationId: string; messages: readonly Message[] }
  | { type: "not_loaded"; conversationId: string; afterSeq: number }
  | ({ type: "written" } & Omit<StoredReply, "writtenAt">)
  | { type: "written_elsewhere"; reply: StoredReply }
  | { type: "retried" | "insisted" | "discarded" | "settled_elsewhere"; clientId: string }
  | { type: "stored"; clientId: string; message: Message }
  | { type: "overtaken"; clientId: string; meanwhile: ReplyConflict }
  | { type: "not_stored"; clientId: string; failure: SendFailure }
  | { type: "typed"; conversationId: string }
  | { type: "reread"; conversationId: string };

export type Effect =
  | { type: "connect" }
  | { type: "disconnect" }
  | { type: "keep" | "keep_again"; reply: StoredReply }
  | { type: "drop"; clientId: string }
  | { type: "send"; frame: ClientFrame }
  | { type: "load"; conversationId: string; afterSeq: number; limit: number }
  | { type: "post"; pending: PendingReply }
  | { type: "timer"; name: string; ms: number }
  | { type: "cancel"; name: string }
  | { type: "reread" }
  | { type: "expired" }
  | { type: "announced"; fileIds: readonly string[] }
  | { type: "people" }
  | { type: "changed"; conversation: Conversation }
  | { type: "noted" | "deleted"; conversationId: string }
  | { type: "delivered"; conversationId: string | null; eventId: string };

/** Injected clock and randomness. */
export interface Env {
  now: number;
  random: () => number;
}

/** A reducer call in progress: a mutable copy of the state, and the effects to run. */
export interface ReducerStep extends Env {
  state: LiveState;
  effects: Effect[];
}
