/** Runs the live reducer and executes its effects. Network and storage are injected as ports. */
import type { Conversation, Message } from "../api/types.ts";
import type { Kept } from "../app/kept.ts";
import { parseFrame } from "./frames.ts";
import {
  type Effect,
  type LiveEvent,
  type LiveState,
  type Meanwhile,
  NOTHING,
  type Refusal,
  type Stored,
} from "./state.ts";
import { step } from "./step.ts";

export interface Socket {
  send(text: string): void;
  close(): void;
}

export interface SocketEvents {
  opened(): void;
  frame(data: unknown): void;
  closed(code: number): void;
}

export interface Ports {
  openSocket(events: SocketEvents): Socket;
  readMessages(
    id: string,
    afterSeq: number,
    limit: number,
  ): Promise<{ messages: Message[]; has_more: boolean }>;
  storeAnswer(answer: Stored): Promise<Message | Meanwhile>;
  refusalOf(error: unknown): Refusal | "expired";
  /** Unconfirmed replies, by client ID. */
  memory: Kept<Stored>;
  random(): number;
  newId(): string;
  /** Publishes an update to the rest of the app. */
  tell(news: News): void;
}

export type News = Extract<
  Effect,
  { type: "reread" | "expired" | "changed" | "deleted" | "noted" | "delivered" | "announced" | "people" }
>;

export class Engine {
  #state = NOTHING;
  #socket: Socket | null = null;
  #timers = new Map<string, ReturnType<typeof setTimeout>>();
  #listeners = new Set<() => void>();
  #unfollow = () => {};

  constructor(readonly ports: Ports) {}

  get state(): LiveState {
    return this.#state;
  }

  subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  };

  start(): void {
    const { memory } = this.ports;
    this.#unfollow = memory.follow((clientId, answer) =>
      this.dispatch(answer ? { type: "written_elsewhere", answer } : { type: "settled_elsewhere", clientId }),
    );
    const outbox = [...memory.all().values()].sort((one, next) => one.writtenAt - next.writtenAt);
    this.dispatch({ type: "started", outbox });
  }

  stop(): void {
    this.#unfollow();
    this.dispatch({ type: "stopped" });
    for (const timer of this.#timers.values()) clearTimeout(timer);
    this.#timers.clear();
  }

  write(answer: Pick<Stored, "conversationId" | "body" | "files" | "to" | "claim" | "wasClosed">): void {
    this.dispatch({ type: "written", clientId: this.ports.newId(), ...answer });
  }

  open(conversation: Conversation): void {
    this.dispatch({ type: "opened", conversation });
  }

  /** Marks the chat read up to `seq`. Sent even if already read, because it cancels this user's pending text. */
  seen(conversationId: string, seq: number): void {
    const thread = this.#state.threads[conversationId];
    if (this.#state.link !== "live" || thread?.phase !== "ready" || thread.isKept) return;
    this.#socket?.send(JSON.stringify({ type: "seen", conversation_id: conversationId, seq }));
    this.dispatch({
      type: "frame",
      frame: { type: "seen", conversation_id: conversationId, author: "agent", seq },
    });
  }

  dispatch = (event: LiveEvent): void => {
    const { state, effects } = step(this.#state, event, { now: Date.now(), random: this.ports.random });
    this.#state = state;
    for (const effect of effects) this.#run(effect);
    for (const listener of this.#listeners) listener();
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
        if (effect.type === "keep" || this.ports.memory.all().has(effect.answer.clientId))
          this.ports.memory.keep(effect.answer.clientId, effect.answer);
        return;
      case "drop":
        return this.ports.memory.drop(effect.clientId);
      case "timer":
        return this.#wait(effect.name, effect.ms);
      case "cancel":
        return this.#cancel(effect.name);
      default:
        this.ports.tell(effect);
    }
  }

  #connect(): void {
    this.#socket?.close();
    const socket = this.ports.openSocket({
      opened: () => this.dispatch({ type: "socket_opened" }),
      frame: (data) => {
        const frame = parseFrame(data);
        if (frame) this.dispatch({ type: "frame", frame });
      },
      closed: (code) => {
        if (this.#socket !== socket) return;
        this.#socket = null;
        this.dispatch({ type: "socket_closed", code });
      },
    });
    this.#socket = socket;
  }

  async #load({ conversationId, afterSeq, limit }: Extract<Effect, { type: "load" }>): Promise<void> {
    try {
      const { messages, has_more: hasMore } = await this.ports.readMessages(conversationId, afterSeq, limit);
      this.dispatch({ type: "loaded", conversationId, afterSeq, messages, hasMore });
    } catch {
      this.dispatch({ type: "not_loaded", conversationId, afterSeq });
    }
  }

  async #post({ pending }: Extract<Effect, { type: "post" }>): Promise<void> {
    const { clientId } = pending;
    try {
      const end = await this.ports.storeAnswer(pending);
      this.dispatch(
        "upTo" in end
          ? { type: "overtaken", clientId, meanwhile: end }
          : { type: "stored", clientId, message: end },
      );
    } catch (error) {
      const refusal = this.ports.refusalOf(error);
      if (refusal === "expired") this.ports.tell({ type: "expired" });
      this.dispatch({
        type: "not_stored",
        clientId,
        refusal: refusal === "expired" ? { kind: "passing", retryAfterMs: 0 } : refusal,
      });
    }
  }

  #wait(name: string, ms: number): void {
    this.#cancel(name);
    const timer = setTimeout(() => {
      this.#timers.delete(name);
      this.dispatch({ type: "timer", name });
    }, ms);
    this.#timers.set(name, timer);
  }

  #cancel(name: string): void {
    clearTimeout(this.#timers.get(name));
    this.#timers.delete(name);
  }
}
