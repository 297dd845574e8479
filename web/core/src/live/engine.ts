/** Runs the live reducer and executes its effects. Network and storage are injected as ports. */
import type { Conversation, Message } from "../api/types.ts";
import { parseFrame } from "./frames.ts";
import { reduce } from "./reducer.ts";
import {
  type Effect,
  INITIAL_STATE,
  type LiveEvent,
  type LiveState,
  type ReplyConflict,
  type SendFailure,
  type StoredReply,
} from "./state.ts";

export interface Socket {
  send(text: string): void;
  close(): void;
}

export interface SocketEvents {
  opened(): void;
  frame(data: unknown): void;
  closed(code: number): void;
}

/** Unconfirmed replies, by client ID. */
export interface ReplyStorage {
  all(): ReadonlyMap<string, StoredReply>;
  set(clientId: string, reply: StoredReply): void;
  remove(clientId: string): void;
  /** Reports changes made by other tabs. Returns an unsubscribe function. */
  subscribe?(onChange: (clientId: string, reply: StoredReply | null) => void): () => void;
}

export interface Ports {
  openSocket(events: SocketEvents): Socket;
  fetchMessages(
    id: string,
    afterSeq: number,
    limit: number,
  ): Promise<{ messages: Message[]; has_more: boolean }>;
  sendReply(reply: StoredReply): Promise<Message | ReplyConflict>;
  classifyError(error: unknown): SendFailure | "expired";
  storage: ReplyStorage;
  random(): number;
  newId(): string;
  /** Publishes an update to the rest of the app. */
  emit(update: LiveUpdate): void;
}

export type LiveUpdate = Extract<
  Effect,
  { type: "reread" | "expired" | "changed" | "deleted" | "noted" | "delivered" | "announced" | "people" }
>;

export class LiveEngine {
  #state = INITIAL_STATE;
  #socket: Socket | null = null;
  #timers = new Map<string, ReturnType<typeof setTimeout>>();
  #listeners = new Set<() => void>();
  #unsubscribe: (() => void) | undefined;

  constructor(readonly ports: Ports) {}

  get state(): LiveState {
    return this.#state;
  }

  subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  };

  start(): void {
    const { storage } = this.ports;
    this.#unsubscribe = storage.subscribe?.((clientId, reply) =>
      this.dispatch(reply ? { type: "written_elsewhere", reply } : { type: "settled_elsewhere", clientId }),
    );
    const outbox = [...storage.all().values()].sort((a, b) => a.writtenAt - b.writtenAt);
    this.dispatch({ type: "started", outbox });
  }

  stop(): void {
    this.#unsubscribe?.();
    this.dispatch({ type: "stopped" });
    for (const timer of this.#timers.values()) {
      clearTimeout(timer);
    }
    this.#timers.clear();
  }

  queueReply(
    reply: Pick<StoredReply, "conversationId" | "body" | "files" | "to" | "claim" | "wasClosed">,
  ): void {
    this.dispatch({ type: "written", clientId: this.ports.newId(), ...reply });
  }

  open(conversation: Conversation): void {
    this.dispatch({ type: "opened", conversation });
  }

  /** Marks the chat read up to `seq`. Sent even if already read, because it cancels this user's pending text. */
  markSeen(conversationId: string, seq: number): void {
    const thread = this.#state.threads[conversationId];
    if (this.#state.connection !== "live" || thread?.phase !== "ready" || thread.isCached) {
      return;
    }
    this.#socket?.send(JSON.stringify({ type: "seen", conversation_id: conversationId, seq }));
    this.dispatch({
      type: "frame",
      frame: { type: "seen", conversation_id: conversationId, author: "agent", seq },
    });
  }

  dispatch = (event: LiveEvent): void => {
    const { state, effects } = reduce(this.#state, event, { now: Date.now(), random: this.ports.random });
    this.#state = state;
    for (const effect of effects) {
      this.#run(effect);
    }
    for (const listener of this.#listeners) {
      listener();
    }
  };

  #run(effect: Effect): void {
    switch (effect.type) {
      case "connect":
        return this.#connect();
      case "disconnect":
        this.#socket?.close();
        this.#socket = null;
        return;
      case "send":
        return this.#socket?.send(JSON.stringify(effect.frame));
      case "load":
        return void this.#load(effect);
      case "post":
        return void this.#post(effect);
      case "keep":
      case "keep_again":
        // Don't restore a reply that was discarded or cleared by logout.
        if (effect.type === "keep" || this.ports.storage.all().has(effect.reply.clientId)) {
          this.ports.storage.set(effect.reply.clientId, effect.reply);
        }
        return;
      case "drop":
        return this.ports.storage.remove(effect.clientId);
      case "timer":
        return this.#setTimer(effect.name, effect.ms);
      case "cancel":
        return this.#cancelTimer(effect.name);
      default:
        this.ports.emit(effect);
    }
  }

  #connect(): void {
    this.#socket?.close();

    const socket = this.ports.openSocket({
      opened: () => this.dispatch({ type: "socket_opened" }),
      frame: (data) => {
        const frame = parseFrame(data);
        if (frame) {
          this.dispatch({ type: "frame", frame });
        }
      },
      closed: (code) => {
        if (this.#socket !== socket) {
          return;
        }
        this.#socket = null;
        this.dispatch({ type: "socket_closed", code });
      },
    });
    this.#socket = socket;
  }

  async #load({ conversationId, afterSeq, limit }: Extract<Effect, { type: "load" }>): Promise<void> {
    try {
      const { messages, has_more: hasMore } = await this.ports.fetchMessages(conversationId, afterSeq, limit);
      this.dispatch({ type: "loaded", conversationId, afterSeq, messages, hasMore });
    } catch {
      this.dispatch({ type: "not_loaded", conversationId, afterSeq });
    }
  }

  async #post({ pending }: Extract<Effect, { type: "post" }>): Promise<void> {
    const { clientId } = pending;
    try {
      const result = await this.ports.sendReply(pending);
      this.dispatch(
        "upTo" in result
          ? { type: "overtaken", clientId, meanwhile: result }
          : { type: "stored", clientId, message: result },
      );
    } catch (error) {
      const failure = this.ports.classifyError(error);
      if (failure === "expired") {
        this.ports.emit({ type: "expired" });
      }

      this.dispatch({
        type: "not_stored",
        clientId,
        failure: failure === "expired" ? { kind: "passing", retryAfterMs: 0 } : failure,
      });
    }
  }

  #setTimer(name: string, ms: number): void {
    this.#cancelTimer(name);
    // A request can fail after `stop`. Its retry waits for the next `start`.
    if (this.#state.connection === "off") {
      return;
    }
    const timer = setTimeout(() => {
      this.#timers.delete(name);
      this.dispatch({ type: "timer", name });
    }, ms);
    this.#timers.set(name, timer);
  }

  #cancelTimer(name: string): void {
    clearTimeout(this.#timers.get(name));
    this.#timers.delete(name);
  }
}
