/** A fake chat server and network that follow the protocol, with fault injection. */
import type { ClientFrame, ServerFrame } from "@deskbell/api-client";
import type { PollResult, SendOutcome, Server, Socket, SocketEvents } from "../src/chat/engine.ts";
import type { Identity, PendingMessage } from "../src/chat/state.ts";
import type { Message } from "../src/chat/timeline.ts";
import type { FakeClock } from "./fake-clock.ts";

/** How many more times to inject each fault. */
interface Faults {
  loseRequests: number;
  loseResponses: number;
  loseFrames: number;
  repeatFrames: number;
  refuseRate: number;
}

interface Connection {
  deliver(frame: ServerFrame): void;
  close(code: number): void;
}

export class FakeChatServer {
  up = true;
  /** Set to false to simulate a proxy that blocks WebSockets. */
  acceptsSockets = true;
  epoch = "first";
  log: Message[] = [];
  token: string | null = null;
  connections = 0;
  faults: Faults = { loseRequests: 0, loseResponses: 0, loseFrames: 0, repeatFrames: 0, refuseRate: 0 };
  #openConnections = new Set<Connection>();
  #seen = { visitor: 0, agent: 0 };
  #clock: FakeClock;
  #random: () => number;

  constructor(clock: FakeClock, random: () => number) {
    this.#clock = clock;
    this.#random = random;
  }

  sendAgentMessage(body: string): void {
    if (this.token) {
      this.#append({ author: "agent", body });
    }
  }

  closeAll(code: number): void {
    for (const connection of [...this.#openConnections]) {
      connection.close(code);
    }
  }

  broadcast(frame: ServerFrame): void {
    for (const connection of this.#openConnections) {
      connection.deliver(frame);
    }
  }

  openSocket(events: SocketEvents): Socket {
    this.connections += 1;
    const { later, end } = this.#createPipe();
    let connection: Connection | null = null;

    if (this.up && this.acceptsSockets) {
      later(events.onOpen);
    } else {
      later(() => events.onClose(1006));
    }

    const open: Connection = {
      deliver: (frame) => {
        if (this.#consumeFault("loseFrames")) {
          return;
        }
        const copies = this.#consumeFault("repeatFrames") ? 2 : 1;
        for (let i = 0; i < copies; i += 1) {
          later(() => events.onFrame(JSON.stringify(frame)));
        }
      },
      close: (code) => {
        this.#openConnections.delete(open);
        end();
        this.#clock.after(1, () => events.onClose(code));
      },
    };

    return {
      send: (text) => {
        if (!this.up) {
          return;
        }
        later(() => {
          const frame = JSON.parse(text) as ClientFrame;
          if (frame.type === "hello") {
            connection = open;
            this.#handleHello(open, frame);
          } else if (connection && this.#openConnections.has(connection)) {
            this.#handle(connection, frame);
          }
        });
      },
      close: () => {
        this.#openConnections.delete(open);
        end();
      },
    };
  }

  #handleHello(connection: Connection, hello: Extract<ClientFrame, { type: "hello" }>): void {
    if (!this.up) {
      return connection.close(1006);
    }
    if (hello.token !== this.token) {
      return connection.close(4401);
    }

    const { visitor, agent } = this.#seen;
    const last_seq = this.log.length;
    connection.deliver({
      type: "welcome",
      last_seq,
      epoch: this.epoch,
      seen_by_agent: agent,
      seen_by_visitor: visitor,
    });
    connection.deliver({
      type: "status",
      open: true,
      open_again_at: null,
      alerted: false,
      agent: null,
      closed: false,
    });

    for (const message of this.log.slice(hello.after_seq)) {
      connection.deliver(toFrame(message));
    }
    this.#openConnections.add(connection);
  }

  #handle(connection: Connection, frame: ClientFrame): void {
    if (frame.type === "send") {
      const { client_message_id, body } = frame;
      if (this.#consumeFault("refuseRate")) {
        return connection.deliver({
          type: "error",
          code: "rate_limited",
          client_message_id,
          detail: "slow down",
        });
      }
      const { id, seq, createdAt } = this.#store(client_message_id, body);
      connection.deliver({ type: "ack", client_message_id, id, seq, created_at: createdAt });
    } else if (frame.type === "seen") {
      this.#seen.visitor = Math.max(this.#seen.visitor, frame.seq);
      this.broadcast({ type: "seen", author: "visitor", seq: frame.seq });
    }
  }

  readonly server: Server = {
    start: (identity: Identity, pending: PendingMessage) =>
      this.#request(() => {
        this.token ??= identity.token;
        if (this.token !== identity.token) {
          return { kind: "refused", fields: [] };
        }
        const message = this.#store(pending.clientId, pending.body);
        return { kind: "stored", message, conversationId: "conversation" };
      }),
    append: (_id: string, token: string, pending: PendingMessage) =>
      this.#request(() => {
        if (token !== this.token) {
          return { kind: "gone" };
        }
        return { kind: "stored", message: this.#store(pending.clientId, pending.body) };
      }),
    poll: async (_id: string, _token: string, afterSeq: number): Promise<PollResult | null> => {
      if (!this.up) {
        return null;
      }
      const messages = this.log.slice(afterSeq, afterSeq + 2);
      return { messages, hasMore: afterSeq + 2 < this.log.length };
    },
    contact: async () => ({ kind: "gone" }),
    info: async () => null,
  };

  #request(respond: () => SendOutcome): Promise<SendOutcome> {
    const { up } = this;
    return new Promise((resolve) => {
      const lost = (ms: number) => this.#clock.after(ms, () => resolve({ kind: "unreachable" }));

      if (!up) {
        return lost(5);
      }
      if (this.#consumeFault("loseRequests")) {
        return lost(10_000);
      }

      this.#clock.after(this.#latency(), () => {
        if (this.#consumeFault("refuseRate")) {
          return resolve({ kind: "unreachable", retryAfterMs: 3_000 });
        }
        const outcome = respond();
        if (this.#consumeFault("loseResponses")) {
          return lost(10_000);
        }
        return this.#clock.after(this.#latency(), () => resolve(outcome));
      });
    });
  }

  #store(clientId: string, body: string): Message {
    const existing = this.log.find((message) => message.clientId === clientId);
    return existing ?? this.#append({ author: "visitor", body, clientId });
  }

  #append(part: Pick<Message, "author" | "body" | "clientId">): Message {
    const seq = this.log.length + 1;
    const createdAt = new Date(this.#clock.now).toISOString();
    const message: Message = { id: `m${seq}`, seq, createdAt, ...part };
    this.log.push(message);
    this.broadcast(toFrame(message));
    return message;
  }

  #consumeFault(fault: keyof Faults): boolean {
    if (this.faults[fault] === 0) {
      return false;
    }
    this.faults[fault] -= 1;
    return true;
  }

  #latency(): number {
    return 1 + Math.floor(this.#random() * 60);
  }

  /** Delivers in order with random latency until closed. */
  #createPipe() {
    let last = 0;
    let isClosed = false;
    const later = (callback: () => void) => {
      last = Math.max(last, this.#clock.now + this.#latency());
      this.#clock.after(last - this.#clock.now, () => {
        if (!isClosed) {
          callback();
        }
      });
    };

    return {
      later,
      end: () => {
        isClosed = true;
      },
    };
  }
}

function toFrame(message: Message): ServerFrame {
  const { id, seq, author, body, createdAt, clientId } = message;
  const by = author === "auto" ? ({ author: "agent", automatic: true } as const) : { author };
  const frame = { type: "message", id, seq, ...by, body, created_at: createdAt } as const;
  return clientId ? { ...frame, client_message_id: clientId } : frame;
}
