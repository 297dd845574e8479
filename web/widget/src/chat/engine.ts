/** Drives the pure state machine and runs its effects: sockets, HTTP, storage, and timers. */
import type { WidgetInfo } from "@deskbell/api-client";
import { parseFrame } from "./frames.ts";
import { containsMessage } from "./outbox.ts";
import type {
  ChatEvent,
  ChatState,
  ContactOutcome,
  Effect,
  Identity,
  PendingMessage,
  PersistedMessage,
  RequestFailure,
  TimerName,
} from "./state.ts";
import { INITIAL_STATE, step } from "./state-machine.ts";
import type { Message } from "./timeline.ts";

export interface SocketEvents {
  onOpen(): void;
  onFrame(data: unknown): void;
  onClose(code: number): void;
}

export interface Socket {
  send(text: string): void;
  close(): void;
}

export type SendOutcome = { kind: "stored"; message: Message; conversationId?: string } | RequestFailure;

/** The HTTP API. Calls never throw. */
export interface Server {
  start(identity: Identity, pending: PendingMessage): Promise<SendOutcome>;
  append(conversationId: string, token: string, pending: PendingMessage): Promise<SendOutcome>;
  poll(conversationId: string, token: string, afterSeq: number, seenSeq: number): Promise<PollResult | null>;
  /** Saves any pending contact details and returns the stored contact. */
  contact(identity: Identity): Promise<ContactOutcome>;
  info(): Promise<WidgetInfo | null>;
}

export interface PollResult {
  messages: readonly Message[];
  hasMore: boolean;
  /** The `seq` of each earlier message that was removed. */
  removed?: readonly number[] | undefined;
}

export interface PersistedState {
  identity: Identity | null;
  outbox: readonly PersistedMessage[];
}

/** State that persists across page loads and is shared between tabs. */
export interface ChatStorage {
  load(): PersistedState;
  saveIdentity(identity: Identity | null): void;
  savePending(pending: PersistedMessage): void;
  dropPending(clientId: string): void;
  notifyTabs(): void;
}

export interface Ports {
  now(): number;
  random(): number;
  token(): string;
  /** Schedules a callback. Returns a cancel function. */
  after(ms: number, callback: () => void): () => void;
  openSocket(conversationId: string, events: SocketEvents): Socket;
  server: Server;
  storage: ChatStorage;
}

export class Engine {
  state: ChatState = INITIAL_STATE;
  #ports: Ports;
  #onChange: (state: ChatState) => void;
  #socket: Socket | null = null;
  #timers: Partial<Record<TimerName, () => void>> = {};

  constructor(ports: Ports, onChange: (state: ChatState) => void) {
    this.#ports = ports;
    this.#onChange = onChange;
  }

  /** Loads state saved by a previous page or another tab. */
  restore(type: "restored" | "shared" = "restored"): void {
    const { identity, outbox } = this.#ports.storage.load();
    this.dispatch({ type, identity, outbox });
  }

  async loadInfo(): Promise<void> {
    this.dispatch({ type: "informed", info: await this.#ports.server.info() });
  }

  dispatch(event: ChatEvent): void {
    // Check storage first, so two tabs sending at the same time start the same conversation.
    if (event.type === "submitted") {
      this.restore("shared");
    }

    const { now, random, token } = this.#ports;
    const before = this.state;
    const { state, effects } = step(before, event, { now: now(), random, token });
    this.state = state;

    // Leaving already cleared storage, which may now belong to the next visitor.
    if (event.type !== "left") {
      this.#save(before, state);
    }

    for (const effect of effects) {
      this.#run(effect);
    }
    this.#onChange(this.state);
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
          const isCurrent = this.state.identity?.conversationId === effect.conversationId;
          if (page && isCurrent) {
            this.dispatch({ type: "polled", ...page });
          }
        });
        return;
      case "contact":
        server.contact(effect.identity).then((outcome) => {
          const { token, given } = effect.identity;
          if (this.state.identity?.token === token) {
            this.dispatch({ type: "contact_answered", given, outcome });
          }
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

    const dispatchIfCurrent = (event: ChatEvent) => {
      if (this.#socket === socket) {
        this.dispatch(event);
      }
    };
    const socket = this.#ports.openSocket(conversationId, {
      onOpen: () => dispatchIfCurrent({ type: "socket_opened" }),
      onFrame: (data) => {
        const frame = parseFrame(data);
        if (frame) {
          dispatchIfCurrent({ type: "frame", frame });
        }
      },
      onClose: (code) => dispatchIfCurrent({ type: "socket_closed", code }),
    });
    this.#socket = socket;
  }

  #disconnect(): void {
    const socket = this.#socket;
    this.#socket = null;
    socket?.close();
  }

  #deliver({ clientId }: PendingMessage, response: Promise<SendOutcome>): void {
    response.then((outcome) =>
      this.dispatch(
        outcome.kind === "stored"
          ? { type: "stored", clientId, ...outcome }
          : { type: "not_stored", clientId, refusal: outcome },
      ),
    );
  }

  #save(before: ChatState, after: ChatState): void {
    if (before.identity === after.identity && before.outbox === after.outbox) {
      return;
    }

    const { storage } = this.#ports;
    let changed = before.identity !== after.identity;
    if (changed) {
      storage.saveIdentity(after.identity);
    }

    for (const pending of after.outbox) {
      if (pending.foreign || containsMessage(before.outbox, pending)) {
        continue;
      }
      storage.savePending(pending);
      changed = true;
    }
    for (const pending of before.outbox) {
      if (containsMessage(after.outbox, pending)) {
        continue;
      }
      storage.dropPending(pending.clientId);
      changed = true;
    }

    if (changed) {
      storage.notifyTabs();
    }
  }
}
