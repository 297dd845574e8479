/** What a panel knows beyond its lists: the open chats, what is to be sent, who else is there. */
import type { Schemas } from "@deskbell/api-client/admin";
import type { AnnouncedFile, Conversation, Message } from "../api/types.ts";
import type { ClientFrame, ServerFrame } from "./frames.ts";
import type { Thread } from "./thread.ts";

/** A colleague who has a panel open. */
export type Agent = Schemas["PresentAgent"];

/** What has happened in a chat while an answer waited. */
export interface Meanwhile {
  by: string | null;
  /** The last answer of a colleague, or else the customer's last words; null if the chat was only closed. */
  said: string | null;
  isCustomer?: true;
  /** The number of the last message that the writer knows of with this. */
  upTo: number;
}

/** The part of an unsent answer that outlives the page. Earlier releases kept nothing of what follows `writtenAt`. */
export interface Stored {
  clientId: string;
  conversationId: string;
  body: string;
  /** Their bytes follow once it is stored. */
  files?: AnnouncedFile[];
  /** When it was written; the order in which answers of a chat are sent. */
  writtenAt: number;
  /** The customer's name. */
  to?: string;
  /** The last message that its writer had before them. */
  seenSeq?: number;
  /** Nobody had the chat, and whoever answers first takes it. */
  claim?: boolean;
  /** Its writer knew the chat to be closed. */
  wasClosed?: boolean;
  /** From then on it goes only if nothing has happened after `seenSeq`. */
  lateAt?: number;
  /** It did not get through, as other tabs have to say too: the server's reason, or empty for want of a network. */
  heldBy?: string | undefined;
  /** Its writer is asked what to do. */
  meanwhile?: Meanwhile | undefined;
}

/** An answer that is not known to be stored. */
export interface Pending extends Stored {
  /**
   * `unsent` did not get through and is tried again now and then, `refused` was rejected for what it says, `elsewhere`
   * is sent by another tab, `overtaken` waits for its writer's choice.
   */
  phase: "queued" | "sending" | "unsent" | "refused" | "elsewhere" | "overtaken";
  attempts: number;
  /** Why the server did not take it. */
  reason: string | null;
}

export const isLate = ({ lateAt }: Stored, now: number) => lateAt !== undefined && now > lateAt;

/** Pages share it while they send; the worker sends only if it has it alone. */
export const SEND_LOCK = "deskbell:send";
/** On a network that hangs, a request would take minutes to fail. */
export const SEND_TIMEOUT_MS = 15_000;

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
  /** While the installed app has no network: of when its chats are, in words. */
  asOf: string | null;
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
  asOf: null,
};

/** How an attempt to store an answer ended badly. */
export type Refusal =
  | { kind: "passing"; retryAfterMs: number; reason?: string }
  | { kind: "refused"; reason: string };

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
  | { type: "cut"; asOf: string | null }
  | { type: "recalled"; conversationId: string; messages: readonly Message[] }
  | { type: "not_loaded"; conversationId: string; afterSeq: number }
  | ({ type: "written" } & Omit<Stored, "writtenAt">)
  | { type: "written_elsewhere"; answer: Stored }
  | { type: "retried" | "insisted" | "discarded" | "settled_elsewhere"; clientId: string }
  | { type: "stored"; clientId: string; message: Message }
  | { type: "overtaken"; clientId: string; meanwhile: Meanwhile }
  | { type: "not_stored"; clientId: string; refusal: Refusal }
  | { type: "typed"; conversationId: string }
  | { type: "reread"; conversationId: string };

export type Effect =
  | { type: "connect" }
  | { type: "disconnect" }
  | { type: "keep" | "keep_again"; answer: Stored }
  | { type: "drop"; clientId: string }
  | { type: "send"; frame: ClientFrame }
  | { type: "load"; conversationId: string; afterSeq: number; limit: number }
  | { type: "post"; pending: Pending }
  | { type: "timer"; name: string; ms: number }
  | { type: "cancel"; name: string }
  | { type: "reread" }
  | { type: "expired" }
  | { type: "announced"; fileIds: readonly string[] }
  | { type: "people" }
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
