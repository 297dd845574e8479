import { unwrap } from "@deskbell/core/api/client.ts";
import { Problem } from "@deskbell/core/api/problem.ts";
import type { Conversation } from "@deskbell/core/api/types.ts";
import { customerName } from "@deskbell/core/conversations/customer-name.ts";
import { inboxQueries } from "@deskbell/core/conversations/queries.ts";
import { assigneeName } from "@deskbell/core/conversations/strings.ts";
import { classifyError } from "@deskbell/core/live/classify-error.ts";
import { LiveEngine, type LiveUpdate } from "@deskbell/core/live/engine.ts";
import { blockedReplies } from "@deskbell/core/live/outbox.ts";
import { sendQueuedReply } from "@deskbell/core/live/send-queued-reply.ts";
import { cacheConversation, invalidate } from "@deskbell/core/live/stale-responses.ts";
import type { PendingReply, StoredReply } from "@deskbell/core/live/state.ts";
import { QueryClient } from "@tanstack/react-query";
import { randomUUID } from "expo-crypto";
import type { Account } from "../account/log-in.ts";
import { Server } from "../account/server.ts";
import { loadCookies } from "../device/cookies.ts";
import { clearNotifications } from "../device/notifications.ts";
import { Table } from "../device/table.ts";
import { Attachments } from "./attachments.ts";
import { ChatCache } from "./chat-cache.ts";

/** Everything that belongs to one login. */
export class Session {
  readonly server: Server;
  readonly engine: LiveEngine;
  readonly inbox: ReturnType<typeof inboxQueries>;
  readonly cache: ChatCache;
  readonly attachments: Attachments;
  /** By chat. */
  readonly drafts: Table<string>;
  /** When the user called each chat's customer, until they say how it went. */
  readonly calls: Table<number>;
  readonly preferences: Table<boolean>;
  /** The engine refetches every 15 seconds and on reconnecting, so queries don't retry. */
  readonly queries = new QueryClient({
    defaultOptions: { queries: { retry: false, gcTime: Infinity }, mutations: { gcTime: 0 } },
  });
  #replies: Table<StoredReply>;
  #isLoggingOut = false;
  #hasEnded = false;

  constructor(
    readonly account: Account,
    private readonly onEnd: (status: "expired" | "ended") => void,
  ) {
    // Each account has its own tables, so a reply can't be sent as someone else or to another server.
    const prefix = `${account.origin} ${account.userId} `;
    const server = new Server(account.origin, loadCookies(account.origin), () => this.end("expired"));
    const fetchMessages = (id: string, after_seq: number, limit: number) =>
      unwrap(
        server.api.GET("/api/v1/conversations/{id}/messages", {
          params: { path: { id }, query: { after_seq, limit } },
        }),
      );
    this.server = server;
    this.inbox = inboxQueries(server.api);
    this.drafts = new Table(`${prefix}draft:`);
    this.calls = new Table(`${prefix}call:`);
    this.preferences = new Table(`${prefix}preference:`);
    this.#replies = new Table(`${prefix}reply:`);
    this.attachments = new Attachments(`${prefix}attachment:`, server);
    this.engine = new LiveEngine({
      openSocket: (events) => server.openSocket(events),
      fetchMessages,
      sendReply: (reply) => sendQueuedReply(reply, account.userId, server.fetch),
      classifyError,
      storage: this.#replies,
      random: Math.random,
      newId: randomUUID,
      emit: (update) => this.#apply(update),
    });
    this.cache = new ChatCache(prefix, this.queries, this.engine);
  }

  /** Moves the chat's draft to the outbox. */
  sendDraft(chat: Conversation): void {
    const body = this.drafts.get(chat.id)?.trim() ?? "";
    const files = this.attachments.inDraft(chat.id);
    if (!body && files.length === 0) {
      return;
    }
    this.engine.queueReply({
      conversationId: chat.id,
      body,
      to: customerName(chat),
      claim: !assigneeName(chat),
      wasClosed: chat.status === "closed",
      ...(files.length > 0 && { files }),
    });
    this.attachments.advance(files, "draft", "queued");
    this.drafts.remove(chat.id);
  }

  /** Moves a reply back to the draft, along with any replies queued behind it. */
  editReply(reply: PendingReply): void {
    const chat = reply.conversationId;
    const blocked = blockedReplies(this.engine.state, chat);
    const replies = blocked[0]?.clientId === reply.clientId ? blocked : [reply];
    const parts = [...replies.map(({ body }) => body), this.drafts.get(chat)];
    this.drafts.set(chat, parts.filter(Boolean).join("\n\n"));
    // Last first, because discarding a reply sends the next.
    for (const { clientId, files = [] } of [...replies].reverse()) {
      this.attachments.advance(files, "queued", "draft");
      this.engine.dispatch({ type: "discarded", clientId });
    }
  }

  discardReply({ clientId, files = [] }: PendingReply): void {
    for (const { id } of files) {
      this.attachments.remove(id);
    }
    this.engine.dispatch({ type: "discarded", clientId });
  }

  /** Removes what the phone saved about a deleted chat. Its unsent replies fail, and wait for review. */
  forgetChat(chat: string): void {
    this.cache.removeChat(chat);
    this.drafts.remove(chat);
    this.calls.remove(chat);
    for (const { id } of this.attachments.inDraft(chat)) {
      this.attachments.remove(id);
    }
  }

  get hasUnsent(): boolean {
    return [this.drafts, this.#replies, this.attachments.table].some((table) => table.all().size > 0);
  }

  /** Ends the session on the server, which stops push notifications. */
  async logOut(): Promise<void> {
    // The server closes the socket, possibly before it responds.
    this.#isLoggingOut = true;
    try {
      await this.server.api.DELETE("/api/v1/session");
    } catch (error) {
      if (!Problem.is(error, "unauthorized")) {
        throw error;
      }
    } finally {
      this.#isLoggingOut = false;
    }
  }

  /** Keeps drafts and unsent replies for this account's next login. */
  end(status: "expired" | "ended"): void {
    if (this.#hasEnded || this.#isLoggingOut) {
      return;
    }
    this.#hasEnded = true;
    this.engine.stop();
    this.cache.close();
    this.onEnd(status);
  }

  /** Ends the session and deletes everything that it saved on the phone. */
  erase(): void {
    this.end("ended");
    for (const reply of [...this.engine.state.outbox].reverse()) {
      this.discardReply(reply);
    }
    for (const id of this.attachments.table.all().keys()) {
      this.attachments.remove(id);
    }
    for (const table of [this.drafts, this.calls, this.preferences]) {
      table.clear();
    }
    clearNotifications();
  }

  #apply(update: LiveUpdate): void {
    switch (update.type) {
      case "reread":
        for (const key of ["conversations", "counts", "conversation", "timeline"]) {
          invalidate(this.queries, [key]);
        }
        break;
      case "changed":
        cacheConversation(this.queries, update.conversation, this.account.userId);
        invalidate(this.queries, ["counts"]);
        invalidate(this.queries, ["timeline", update.conversation.id]);
        break;
      case "delivered":
        if (update.conversationId) {
          invalidate(this.queries, ["conversation", update.conversationId]);
        }
        break;
      case "noted":
        invalidate(this.queries, ["timeline", update.conversationId]);
        break;
      case "deleted":
        this.forgetChat(update.conversationId);
        this.#apply({ type: "reread" });
        break;
      case "announced":
        this.attachments.advance(
          update.fileIds.map((id) => ({ id })),
          "queued",
          "uploading",
        );
        break;
      case "expired":
        this.end("expired");
    }
  }
}
