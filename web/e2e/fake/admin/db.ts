/** In-memory chat state of the fake admin-api, with methods that simulate visitors and teammates. */
import { randomUUID } from "node:crypto";
import type { Schemas } from "@deskbell/api-client/admin";
import { FakeFiles } from "./files.ts";
import { FakeLive } from "./websocket.ts";

type Message = Schemas["Message"];
type Person = Schemas["Person"];
type Me = Schemas["Me"];

/** A conversation whose `assignee` is never undefined. */
export interface StoredConversation extends Omit<Schemas["Conversation"], "assignee"> {
  assignee: Person | null;
}

/** A timeline entry other than a message. */
type ActivityEntry = Exclude<Schemas["TimelineEntry"], { type: "message" }>;
/** An `ActivityEntry` without its timestamp. */
type ActivityEvent = Exclude<Schemas["TimelineEvent"], { type: "message" }>;

const PREVIEW_CHARS = 120;

/** Unless a test says otherwise, the next reply would go the way of the last. */
function withNextReply(reach: StoredConversation["reach"]): StoredConversation["reach"] {
  const byEmail = reach.by === "mail" && !reach.why ? "mail" : null;
  const by = reach.can_text ? "text" : byEmail;
  const why = by ? null : (reach.why ?? null);
  return { next: { by, reason: null, why, text_only: false, max_chars: 400 }, ...reach };
}

export class FakeDb {
  me: Me = {
    id: randomUUID(),
    name: "Dana Whitfield",
    email: "dana@harbor.example",
    role: "admin",
    away_until: null,
    totp: false,
    passkeys: 0,
  };
  password = "correct horse battery";
  /** The two-factor code, if enabled. */
  code: string | null = null;
  loggedIn = false;
  /** Whether the user just logged in or confirmed their identity. */
  recentlyAuthenticated = true;
  teammate: Person = { id: randomUUID(), name: "Luis Ortega" };
  live = new FakeLive(this);
  files = new FakeFiles(this);
  conversations = new Map<string, StoredConversation>();
  /** When each phone number was blocked. */
  blockedNumbers = new Map<string, string>();
  /** Follow-up due times, by conversation ID. */
  followUps = new Map<string, string>();
  activity = new Map<string, ActivityEntry[]>();
  quickReplies: Schemas["QuickReplies"] = {
    version: 1,
    replies: [
      { title: "On my way", body: "On my way. I should be with you in about 30 minutes." },
      { title: "Please send a photo", body: "Could you send us a photo of it?" },
      { title: "What is your address?", body: "What is the address, please?" },
      { title: "We will call you shortly", body: "Thank you. We will call you shortly." },
    ].map((reply) => ({ id: randomUUID(), ...reply })),
  };
  #messages = new Map<string, Message[]>();

  messagesOf(id: string): Message[] {
    return (this.#messages.get(id) ?? []).map((message) => this.files.withFiles(message));
  }

  /** Starts a chat as a visitor, optionally backdated by `minutesAgo`. */
  startChat(
    name: string | null,
    body: string,
    { minutesAgo = 0, ...rest }: Partial<StoredConversation> & { minutesAgo?: number } = {},
  ): StoredConversation {
    const at = ago(minutesAgo);
    const conversation: StoredConversation = {
      id: randomUUID(),
      status: "waiting",
      name,
      email: null,
      email_uri: rest.email ? `mailto:${rest.email}` : null,
      phone: null,
      // Assumes a US number.
      phone_uri: rest.phone ? `tel:+1${rest.phone.replace(/\D/g, "").slice(-10)}` : null,
      page_url: "https://harbor.example/services/leaks",
      locale: "en-US",
      created_at: at,
      last_seq: 0,
      last_message_at: at,
      waiting_since: at,
      urgent_since: null,
      assignee: null,
      taker: null,
      first_reply_at: null,
      reminders: 0,
      blocked: false,
      closed_at: null,
      preview: null,
      seen_by_visitor: 0,
      seen_by_agent: 0,
      visitor_online: false,
      visitor_left_at: null,
      reach: { can_text: false, state: null, at: null, why: null },
      ...rest,
    };
    this.conversations.set(conversation.id, conversation);
    this.addVisitorMessage(conversation.id, body, at);
    return this.find(conversation.id);
  }

  addVisitorMessage(
    id: string,
    body: string,
    at = new Date().toISOString(),
    via?: "text",
    client_message_id: string = randomUUID(),
  ): Message {
    const { waiting_since, status, blocked } = this.find(id);
    return this.#append(
      id,
      { author: "visitor", client_message_id, body, created_at: at, ...(via && { via }) },
      blocked
        ? {}
        : {
            status: status === "closed" ? "waiting" : status,
            waiting_since: waiting_since ?? at,
            closed_at: null,
          },
    );
  }

  addAgentReply(
    id: string,
    body: string,
    agent: Person,
    client_message_id: string = randomUUID(),
    at?: string,
    /** The admin panel claims a chat when replying. The server doesn't by default. */
    shouldClaim = true,
  ): Message {
    const existing = this.messagesOf(id).find((message) => message.client_message_id === client_message_id);
    if (existing) {
      return existing;
    }
    const created_at = at ?? new Date().toISOString();
    const { assignee, first_reply_at } = this.find(id);
    return this.#append(
      id,
      { author: "agent", agent, client_message_id, body, created_at },
      {
        status: "open",
        waiting_since: null,
        urgent_since: null,
        closed_at: null,
        blocked: false,
        assignee: assignee ?? (shouldClaim ? agent : null),
        first_reply_at: first_reply_at ?? created_at,
      },
    );
  }

  /** Adds a reply sent from the link in a text. */
  addLinkReply(id: string, body: string, by_link: string): void {
    const message = { client_message_id: randomUUID(), body, created_at: new Date().toISOString() };
    this.#append(id, { author: "agent", by_link, ...message }, { status: "open", waiting_since: null });
  }

  addAutoReply(id: string, body: string): void {
    const message = { client_message_id: randomUUID(), body, created_at: new Date().toISOString() };
    this.#append(id, { author: "agent", automatic: true, ...message }, {});
  }

  /** Updates the status of the text to the customer, broadcasting only a `delivery` frame. */
  setReachability(id: string, reach: StoredConversation["reach"]): void {
    this.conversations.set(id, { ...this.find(id), reach: withNextReply(reach) });
    this.live.broadcast({ type: "delivery", conversation_id: id, event_id: randomUUID() });
  }

  sendVisitorTyping(id: string): void {
    this.live.broadcastToFollowers({ conversation_id: id, type: "typing", author: "visitor", agent: null });
  }

  markSeenByVisitor(id: string): void {
    const { last_seq: seq } = this.find(id);
    this.update(id, { seen_by_visitor: seq });
    this.live.broadcastToFollowers({ conversation_id: id, type: "seen", author: "visitor", seq });
  }

  markSeenByAgent(id: string, seq: number): void {
    this.update(id, { seen_by_agent: Math.max(seq, this.find(id).seen_by_agent) });
    this.live.broadcastToFollowers({ conversation_id: id, type: "seen", author: "agent", seq });
  }

  /** Updates a conversation and broadcasts the change. */
  update(id: string, change: Partial<StoredConversation>): StoredConversation {
    const changed = { ...this.find(id), ...change };
    const conversation = { ...changed, reach: withNextReply(changed.reach) };
    this.conversations.set(id, conversation);
    this.live.broadcast({ type: "conversation", conversation });
    return conversation;
  }

  recordActivity(id: string, event: ActivityEvent, at = new Date().toISOString()): void {
    this.activity.set(id, [...(this.activity.get(id) ?? []), { at, ...event }]);
  }

  /** Simulates a database restore, without notifying clients. */
  rollBackTo(id: string, seq: number): void {
    this.#messages.set(id, this.messagesOf(id).slice(0, seq));
    this.conversations.set(id, { ...this.find(id), last_seq: seq });
  }

  find(id: string): StoredConversation {
    const conversation = this.conversations.get(id);
    if (!conversation) {
      throw new Error(`no conversation ${id}`);
    }
    return conversation;
  }

  #append(
    id: string,
    fields: Omit<Message, "id" | "seq" | "channel">,
    change: Partial<StoredConversation>,
  ): Message {
    const log = this.messagesOf(id);
    const channel = fields.via ? "sms" : "widget";
    const message = this.files.withFiles({ id: randomUUID(), seq: log.length + 1, channel, ...fields });
    const fileLabels = (message.files ?? []).map(({ kind }) => `(${kind}) `).join("");
    this.#messages.set(id, [...log, message]);
    this.live.broadcastToFollowers({ conversation_id: id, type: "message", message });
    if (message.automatic) {
      this.update(id, { last_seq: message.seq });
      return message;
    }
    this.update(id, {
      ...change,
      last_seq: message.seq,
      last_message_at: message.created_at,
      preview: {
        author: message.author,
        by: message.agent?.name ?? message.by_link ?? null,
        body: (fileLabels + message.body).trim().slice(0, PREVIEW_CHARS),
      },
    });
    return message;
  }
}

export function ago(minutes: number): string {
  return new Date(Date.now() - minutes * 60_000).toISOString();
}
