/** Drives the pure state machine and runs its effects: sockets, HTTP, storage, and timers. */
import type { WidgetInfo } from "@deskbell/api-client";
import { parseFrame } from "./frames.ts";
import { holds } from "./outbox.ts";
import type {
  ChatEvent,
  ChatState,
  ContactOutcome,
  Effect,
  Identity,
  Pending,
  Refusal,
  Stored,
  TimerName,
} from "./state.ts";
import { INITIAL, step } from "./step.ts";
import type { Message } from "./timeline.ts";

export interface SocketEvents {
  opened(): void;
  frame(data: unknown): void;
  closed(code: number): void;
}

export interface Socket {
  send(text: string): void;
  close(): void;
}

export type Outcome = { kind: "stored"; message: Message; conversationId?: string } | Refusal;

/** The HTTP API. Calls never throw. */
export interface Server {
  start(identity: Identity, pending: Pending): Promise<Outcome>;
  append(conversationId: string, token: string, pending: Pending): Promise<Outcome>;
  poll(conversationId: string, token: string, afterSeq: number, seenSeq: number): Promise<Page | null>;
  /** Saves any pending contact details and returns the stored contact. */
  contact(identity: Identity): Promise<ContactOutcome>;
  info(): Promise<WidgetInfo | null>;
}

export interface Page {
  messages: readonly Message[];
  hasMore: boolean;
}

export interface Saved {
  identity: Identity | null;
  outbox: readonly Stored[];
}

/** State that persists across page loads and is shared between tabs. */
export interface Memory {
  load(): Saved;
  saveIdentity(identity: Identity | null): void;
  savePending(pending: Stored): void;
  dropPending(clientId: string): void;
  announce(): void;
}

export interface Ports {
  now(): number;
  random(): number;
  token(): string;
  /** Schedules a callback. Returns a cancel function. */
  after(ms: number, callback: () => void): () => void;
  openSocket(conversationId: string, events: SocketEvents): Socket;
  server: Server;
  memory: Memory;
}

export class Engine {
  state: ChatState = INITIAL;
  #ports: Ports;
  #changed: (state: ChatState) => void;
  #socket: Socket | null = null;
  #timers: Partial<Record<TimerName, () => void>> = {};

  constructor(ports: Ports, changed: (state: ChatState) => void) {
    this.#ports = ports;
    this.#changed = changed;
  }

  /** Loads state saved by a previous page or another tab. */
  restore(type: "restored" | "shared" = "restored"): void {
    const { identity, outbox } = this.#ports.memory.load();
    this.dispatch({ type, identity, outbox });
  }

  async inform(): Promise<void> {
    this.dispatch({ type: "informed", info: await this.#ports.server.info() });
  }

  dispatch(event: ChatEvent): void {
    // Check storage first, so two tabs sending at the same time start the same conversation.
    if (event.type === "submitted") this.restore("shared");
    const { now, random, token } = this.#ports;
    const before = this.state;
    const { state, effects } = step(before, event, { now: now(), random, token });
    this.state = state;
    // Leaving already cleared storage, which may now belong to the next visitor.
    if (event.type !== "left") this.#save(before, state);
    for (const effect of effects) this.#run(effect);
    this.#changed(this.state);
  }

  #run(effect: Effect): void {
    const { server } = this.#ports;
    switch (effect.type) {
      case "connect":
        return this.#connect(effect.conversationId);
      case "disconnect":
        return this.#disconnect();
      case "send":
        return this.#socket?.send(JSON.stringify(effect.frame));
      case "start":
        return this.#deliver(effect.pending, server.start(effect.identity, effect.pending));
      case "append": {
        const { conversationId, token, pending } = effect;
        return this.#deliver(pending, server.append(conversationId, token, pending));
      }
      case "poll":
        server.poll(effect.conversationId, effect.token, effect.afterSeq, effect.seenSeq).then((page) => {
          const stillOurs = this.state.identity?.conversationId === effect.conversationId;
          if (page && stillOurs) this.dispatch({ type: "polled", ...page });
        });
        return;
      case "contact":
        server.contact(effect.identity).then((outcome) => {
          const { token, given } = effect.identity;
          if (this.state.identity?.token === token)
            this.dispatch({ type: "contact_answered", given, outcome });
        });
        return;
      case "timer":
        this.#timers[effect.name]?.();
        this.#timers[effect.name] = this.#ports.after(effect.ms, () =>
          this.dispatch({ type: "timer", name: effect.name }),
        );
        return;
      case "cancel":
        this.#timers[effect.name]?.();
    }
  }

  #connect(conversationId: string): void {
    this.#disconnect();
    const ours = (event: ChatEvent) => {
      if (this.#socket === socket) this.dispatch(event);
    };
    const socket = this.#ports.openSocket(conversationId, {
      opened: () => ours({ type: "socket_opened" }),
      frame: (data) => {
        const frame = parseFrame(data);
        if (frame) ours({ type: "frame", frame });
      },
      closed: (code) => ours({ type: "socket_closed", code }),
    });
    this.#socket = socket;
  }

  #disconnect(): void {
    const socket = this.#socket;
    this.#socket = null;
    socket?.close();
  }

  #deliver({ clientId }: Pending, answer: Promise<Outcome>): void {
    answer.then((outcome) =>
      this.dispatch(
        outcome.kind === "stored"
          ? { type: "stored", clientId, ...outcome }
          : { type: "not_stored", clientId, refusal: outcome },
      ),
    );
  }

  #save(before: ChatState, after: ChatState): void {
    if (before.identity === after.identity && before.outbox === after.outbox) return;
    const { memory } = this.#ports;
    let changed = before.identity !== after.identity;
    if (changed) memory.saveIdentity(after.identity);
    for (const pending of after.outbox) {
      if (pending.foreign || holds(before.outbox, pending)) continue;
      memory.savePending(pending);
      changed = true;
    }
    for (const pending of before.outbox) {
      if (holds(after.outbox, pending)) continue;
      memory.dropPending(pending.clientId);
      changed = true;
    }
    if (changed) memory.announce();
  }
}
