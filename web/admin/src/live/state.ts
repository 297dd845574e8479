/** What a panel knows beyond its lists: the open chats, what is to be sent, who else is there. */
import type { Schemas } from "@deskbell/api-client/admin";
import type { AnnouncedFile, Conversation, Message } from "../api/types.ts";
import type { ClientFrame, ServerFrame } from "./frames.ts";
import type { Thread } from "./thread.ts";

/** A colleague who has a panel open. */
export type Agent = Schemas["PresentAgent"];

/** An answer that is not known to be stored. */
export interface Pending {
  clientId: string;
  conversationId: string;
  body: string;
  /** Their bytes follow once it is stored. */
  files?: AnnouncedFile[];
  /** When it was written; the order in which answers of a chat are sent. */
  writtenAt: number;
  /**
   * `unsent` did not get through and is tried again now and then, `refused` was rejected for what it says, `elsewhere`
   * is sent by another tab.
   */
  phase: "queued" | "sending" | "unsent" | "refused" | "elsewhere";
  attempts: number;
  /** Why it was refused. */
  reason: string | null;
}

/** The part of a pending answer that outlives the page. */
export type Stored = Pick<Pending, "clientId" | "conversationId" | "body" | "files" | "writtenAt">;

export type Link = "off" | "connecting" | "live" | "waiting" | "ended";

export interface LiveState {
  link: Link;
  /** Oneself, once the server has said so. */
  me: string | null;
  /** Of the numbers; another one means that the server's database has gone back in time. */
  epoch: string | null;
  /** Failed connections in a row. */
  failures: number;
  /** Those who have a panel open, oneself included. */
  agents: readonly Agent[];
  /** Chats that are followed, the one used last at the end. */
  threads: Readonly<Record<string, Thread>>;
  recent: readonly string[];
  outbox: readonly Pending[];
  /** The chat on the screen. */
  lookingAt: string | null;
  typingToldAt: number;
}

export const NOTHING: LiveState = {
  link: "off",
  me: null,
  epoch: null,
  failures: 0,
  agents: [],
  threads: {},
  recent: [],
  outbox: [],
  lookingAt: null,
  typingToldAt: 0,
};

/** How an attempt to store an answer ended badly. */
export type Refusal = { kind: "passing"; retryAfterMs: number } | { kind: "refused"; reason: string };

export type LiveEvent =
  | { type: "started"; outbox: readonly Stored[] }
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
  | { type: "not_loaded"; conversationId: string; afterSeq: number }
  | ({ type: "written" } & Omit<Stored, "writtenAt">)
  | { type: "written_elsewhere"; answer: Stored }
  | { type: "retried" | "discarded" | "settled_elsewhere"; clientId: string }
  | { type: "stored"; clientId: string; message: Message }
  | { type: "not_stored"; clientId: string; refusal: Refusal }
  | { type: "typed"; conversationId: string }
  | { type: "reread"; conversationId: string };

export type Effect =
  | { type: "connect" }
  | { type: "disconnect" }
  | { type: "keep"; answer: Stored }
  | { type: "drop"; clientId: string }
  | { type: "send"; frame: ClientFrame }
  | { type: "load"; conversationId: string; afterSeq: number; limit: number }
  | { type: "post"; pending: Pending }
  | { type: "timer"; name: string; ms: number }
  | { type: "cancel"; name: string }
  | { type: "reread" }
  | { type: "expired" }
  | { type: "announced"; fileIds: readonly string[] }
  | { type: "changed"; conversation: Conversation }
  | { type: "noted" | "deleted"; conversationId: string }
  | { type: "delivered"; conversationId: string | null; eventId: string };

/** Time and chance, passed in. */
export interface Env {
  now: number;
  random: () => number;
}

/** One step in progress: a copy of the state that the handlers change, and what they ask for. */
export interface Step extends Env {
  state: LiveState;
  effects: Effect[];
}
