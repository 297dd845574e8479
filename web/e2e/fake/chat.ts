/** One in-memory chat-api conversation, with fault injection. */
import { randomUUID } from "node:crypto";
import type {
  Attachment,
  ChatFile,
  ClientFrame,
  Contact,
  EditContact,
  Message,
  ServerFrame,
  WidgetInfo,
} from "@deskbell/api-client";
import type { WebSocket } from "ws";

export class FakeChat {
  conversationId = randomUUID();
  info: WidgetInfo = {
    business_name: "Harbor Plumbing",
    open: true,
    open_again_at: null,
    answers_within_s: 230,
    urgent_allowed: true,
    phone_digits_min: 10,
    greeting: null,
    emergency_phone: null,
    answers_by: [],
    text_terms: null,
    contact_first: true,
    files_allowed: true,
    reads_heic: false,
  };
  status: Extract<ServerFrame, { type: "status" }> = {
    type: "status",
    open: true,
    open_again_at: null,
    alerted: false,
    agent: "Dana",
    closed: false,
  };
  epoch = "first";
  log: Message[] = [];
  token: string | null = null;
  /** The request that started the chat. */
  started: Record<string, unknown> | null = null;
  contact: Contact = { name: null, phone: null, email: null, answers_to: null, mails_to: null };
  /** Contact updates received. */
  contactChanges: EditContact[] = [];
  landlines: string[] = [];
  /** The error reported for every customer token. If null, all tokens are valid. */
  tokenProblem: string | null = null;
  /** Frames received, for assertions. */
  received: ClientFrame[] = [];
  /** How many times to send each upcoming message frame: 0 drops it, 2 duplicates it. */
  copies: number[] = [];
  /** Closes WebSockets immediately, like a proxy that doesn't support them. */
  blockSockets = false;
  /** Whether a message is turned away, so that the widget starts a new chat. */
  isExpired = false;
  #sockets = new Set<WebSocket>();

  #beforeHello = new Set<WebSocket>();
  #lost = new WeakSet<WebSocket>();
  #held: (() => void)[] | null = null;
  #seen = { agent: 0, visitor: 0 };

  get connections(): number {
    return this.#sockets.size;
  }

  start(request: Record<string, unknown>): Message | "conflict" {
    const token = request.visitor_token as string;
    if (this.isExpired) {
      this.#forget();
    }
    if (this.token !== null && this.token !== token) {
      return "conflict";
    }
    this.token = token;
    if (!this.started) {
      this.#applyContact(request);
    }
    this.started ??= request;
    return this.store(
      request.client_message_id as string,
      request.body as string,
      request.files as Attachment[],
    );
  }

  /** Makes room for the next conversation. */
  #forget(): void {
    this.isExpired = false;
    this.conversationId = randomUUID();
    this.token = null;
    this.started = null;
    this.log = [];
    this.contact = { name: null, phone: null, email: null, answers_to: null, mails_to: null };
    this.#seen = { agent: 0, visitor: 0 };
    this.#sockets.clear();
  }

  store(clientId: string, body: string, announced?: Attachment[]): Message {
    const existing = this.log.find((message) => message.client_message_id === clientId);
    const files = announced?.map((file) => ({ ...file, state: "coming" as const }));
    return (
      existing ??
      this.#append({ author: "visitor", body, client_message_id: clientId, ...(files && { files }) })
    );
  }

  changeContact(change: EditContact): void {
    this.contactChanges.push(change);
    this.#applyContact(change);
    if (!change.customer_token || this.tokenProblem) {
      return;
    }
    const claims = JSON.parse(Buffer.from(change.customer_token.split(".")[1] ?? "", "base64url").toString());
    for (const field of ["name", "phone", "email"] as const) {
      this.contact[field] ??= claims[field] ?? null;
    }
  }

  /** Returns the response fields that report an invalid customer token. */
  tokenProblemFields({ customer_token }: { customer_token?: unknown }): object {
    return customer_token && this.tokenProblem ? { customer_token_problem: this.tokenProblem } : {};
  }

  #applyContact(change: EditContact): void {
    for (const field of ["name", "phone", "email"] as const) {
      this.contact[field] = change[field] || this.contact[field];
    }
    const { phone, email, sms_consent } = change;
    if (phone) {
      const isTextable = this.info.answers_by.includes("text") && !this.landlines.includes(phone);
      this.contact.answers_to = isTextable && sms_consent !== false ? phone : null;
      this.contact.sms_declined = isTextable && sms_consent === false;
    }
    if (!phone && sms_consent === false && this.contact.answers_to) {
      Object.assign(this.contact, { answers_to: null, sms_declined: true });
    }
    if (email && this.info.answers_by.includes("mail")) {
      this.contact.mails_to = email;
    }
  }

  /** An empty body represents a withheld message. */
  addVisitorSms(body: string): void {
    this.#append({ author: "visitor", body, via: "text" });
  }

  /** It's from whoever has the chat, or else from the business. */
  addAgentReply(body: string, files?: ChatFile[]): void {
    const { agent } = this.status;
    this.#append({ author: "agent", body, ...(agent && { author_name: agent }), ...(files && { files }) });
  }

  addAutoReply(body: string): void {
    this.#append({ author: "agent", automatic: true, body });
  }

  fileChanged(seq: number): void {
    this.#broadcast({ type: "file", seq });
  }

  sendAgentTyping(): void {
    this.#broadcast({ type: "typing", author: "agent" });
  }

  markSeenByAgent(): void {
    this.#seen.agent = this.log.length;
    this.#broadcast({ type: "seen", author: "agent", seq: this.log.length });
  }

  setStatus(change: Partial<FakeChat["status"]>): void {
    this.status = { ...this.status, ...change };
    this.#broadcast(this.status);
  }

  /** Buffers outgoing frames until `release`, like a stalled connection. */
  hold(): void {
    this.#held = [];
  }

  release(): void {
    const held = this.#held ?? [];
    this.#held = null;
    for (const send of held) {
      send();
    }
  }

  /** Drops all traffic on open sockets without closing them. */
  blackholeSockets(): void {
    for (const socket of this.#sockets) {
      this.#lost.add(socket);
    }
    this.#sockets.clear();
  }

  closeSockets(code: number): void {
    for (const socket of [...this.#sockets, ...this.#beforeHello]) {
      socket.close(code);
    }
    this.#sockets.clear();
  }

  terminateSockets(): void {
    for (const socket of [...this.#sockets, ...this.#beforeHello]) {
      socket.terminate();
    }
    this.#sockets.clear();
  }

  connect(socket: WebSocket, canRollOver: boolean): void {
    if (this.blockSockets) {
      return socket.terminate();
    }

    this.#beforeHello.add(socket);
    socket.on("close", () => this.#sockets.delete(socket));
    socket.on("message", (data) => {
      if (this.#lost.has(socket)) {
        return;
      }
      const frame = JSON.parse(String(data)) as ClientFrame;
      this.received.push(frame);
      this.#handle(socket, frame, canRollOver);
    });
  }

  #handle(socket: WebSocket, frame: ClientFrame, canRollOver: boolean): void {
    const respond = (response: ServerFrame) => this.#send(socket, response);
    switch (frame.type) {
      case "hello": {
        if (frame.token !== this.token) {
          return socket.close(4401);
        }
        const { agent, visitor } = this.#seen;
        const last_seq = this.log.length;
        respond({
          type: "welcome",
          last_seq,
          epoch: this.epoch,
          seen_by_agent: agent,
          seen_by_visitor: visitor,
        });
        respond(this.status);
        for (const message of this.log.slice(frame.after_seq)) {
          respond({ type: "message", ...message });
        }
        this.#beforeHello.delete(socket);

        this.#sockets.add(socket);
        return;
      }
      case "send": {
        const { client_message_id } = frame;
        if (this.isExpired && canRollOver) {
          return respond({ type: "error", code: "conversation_expired", client_message_id, detail: "" });
        }
        const { id, seq, created_at } = this.store(client_message_id, frame.body, frame.files);
        return respond({ type: "ack", client_message_id, id, seq, created_at });
      }
      case "seen":
        this.#seen.visitor = Math.max(this.#seen.visitor, frame.seq);
        return this.#broadcast({ type: "seen", author: "visitor", seq: frame.seq });
    }
  }

  #append(fields: Omit<Message, "id" | "seq" | "created_at">): Message {
    const message = {
      id: randomUUID(),
      seq: this.log.length + 1,
      created_at: new Date().toISOString(),
      ...fields,
    };
    this.log.push(message);
    const copies = this.copies.shift() ?? 1;
    for (let i = 0; i < copies; i += 1) {
      this.#broadcast({ type: "message", ...message });
    }
    return message;
  }

  #broadcast(frame: ServerFrame): void {
    for (const socket of this.#sockets) {
      this.#send(socket, frame);
    }
  }

  #send(socket: WebSocket, frame: ServerFrame): void {
    const send = () => socket.send(JSON.stringify(frame));
    if (this.#held) {
      this.#held.push(send);
    } else {
      send();
    }
  }
}
