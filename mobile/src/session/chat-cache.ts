import type { Conversation, Message } from "@deskbell/core/api/types.ts";
import {
  type ConversationPages,
  type Filter,
  flattenPages,
} from "@deskbell/core/conversations/filter-and-sort.ts";
import type { LiveEngine } from "@deskbell/core/live/engine.ts";
import { visibleMessages } from "@deskbell/core/live/thread.ts";
import { DAY_MS } from "@deskbell/core/time/calendar.ts";
import type { Query, QueryClient } from "@tanstack/react-query";
import { Table } from "../device/table.ts";

const RETENTION_MS = 7 * DAY_MS;
const CHATS_MAX = 60;
/** Two for each chat, plus the lists. */
const RESPONSES_MAX = 2 * CHATS_MAX + 20;
const MESSAGES_MAX = 100;
/** How many chats at the top of each list are saved before they're opened. */
const PREFETCH_MAX = 10;
const SAVED_QUERIES: readonly unknown[] = ["conversations", "conversation", "timeline", "quick-replies"];

interface Saved<T> {
  data: T;
  at: number;
}

/** Saves recent chats, so they can be read offline. */
export class ChatCache {
  /** By query hash, which is the key as JSON. */
  #responses: Table<Saved<unknown>>;
  #threads: Table<Saved<readonly Message[]>>;
  /** The last `seq` that was prefetched for each chat. */
  #prefetched = new Map<string, number>();
  #deleted = new Set<string>();
  #isClosed = false;

  constructor(
    prefix: string,
    queries: QueryClient,
    private readonly engine: LiveEngine,
  ) {
    this.#responses = new Table(`${prefix}response:`);
    this.#threads = new Table(`${prefix}thread:`);
    prune(this.#responses, RESPONSES_MAX);
    prune(this.#threads, CHATS_MAX);
    for (const [hash, { data, at }] of this.#responses.all()) {
      queries.setQueryData(JSON.parse(hash), data, { updatedAt: at });
    }
    queries.getQueryCache().subscribe((event) => {
      if (event.type === "updated" && event.action.type === "success") {
        this.#saveResponse(event.query);
      }
    });
    const seen = new WeakSet<readonly Message[]>();
    engine.subscribe(() => {
      for (const [chat, thread] of Object.entries(engine.state.threads)) {
        if (thread.phase !== "ready" || thread.isCached || seen.has(thread.messages)) {
          continue;
        }
        seen.add(thread.messages);
        this.#saveThread(chat, visibleMessages(thread));
      }
    });
  }

  messages(chat: string): readonly Message[] {
    return this.#threads.get(chat)?.data ?? [];
  }

  removeChat(chat: string): void {
    this.#deleted.add(chat);
    this.#threads.remove(chat);
    for (const [hash, { data }] of this.#responses.all()) {
      if ((hash + JSON.stringify(data)).includes(chat)) {
        this.#responses.remove(hash);
      }
    }
  }

  /** Deletes everything, and ignores responses that are still on their way. */
  close(): void {
    this.#isClosed = true;
    this.#responses.clear();
    this.#threads.clear();
  }

  #saveResponse({ queryKey, queryHash, state: { data } }: Query): void {
    const [kind, filter] = queryKey as [string, Filter | undefined];
    if (this.#isClosed || !SAVED_QUERIES.includes(kind) || filter?.q) {
      return;
    }
    if (this.#responses.get(queryHash)?.data !== data) {
      this.#responses.set(queryHash, { data, at: Date.now() });
    }
    prune(this.#responses, RESPONSES_MAX);
    if (kind === "conversations" && !filter?.status) {
      for (const chat of flattenPages(data as ConversationPages).slice(0, PREFETCH_MAX)) {
        void this.#prefetch(chat);
      }
    }
  }

  #saveThread(chat: string, messages: readonly Message[]): void {
    if (this.#isClosed || this.#deleted.has(chat)) {
      return;
    }
    this.#threads.set(chat, { data: messages.slice(-MESSAGES_MAX), at: Date.now() });
    prune(this.#threads, CHATS_MAX);
  }

  async #prefetch({ id, last_seq }: Conversation): Promise<void> {
    const savedSeq = () => this.messages(id).at(-1)?.seq ?? 0;
    if (Math.max(savedSeq(), this.#prefetched.get(id) ?? 0) >= last_seq) {
      return;
    }
    this.#prefetched.set(id, last_seq);
    try {
      const afterSeq = Math.max(0, last_seq - MESSAGES_MAX);
      const { messages } = await this.engine.ports.fetchMessages(id, afterSeq, MESSAGES_MAX);
      if (savedSeq() < last_seq) {
        this.#saveThread(id, messages);
      }
    } catch {
      this.#prefetched.delete(id);
    }
  }
}

function prune<T>(table: Table<Saved<T>>, rowsMax: number): void {
  const newestFirst = [...table.all()].sort(([, a], [, b]) => b.at - a.at);
  for (const [index, [key, { at }]] of newestFirst.entries()) {
    if (index >= rowsMax || Date.now() - at > RETENTION_MS) {
      table.remove(key);
    }
  }
}
