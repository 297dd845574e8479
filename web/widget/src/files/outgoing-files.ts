/** Tracks the visitor's files from selection through upload. Files not yet part of a message appear in the tray. */
import type { Attachment } from "@deskbell/api-client";
import { announce, type Draft, FILES_MAX, prepare } from "../../../files/prepare.js";
import { type Target, Uploads } from "../../../files/uploads.js";
import { FILES_KEY, STORAGE_PREFIX } from "../contract.ts";
import { readStorage, tryOrNull, writeStorage } from "../ports/storage.ts";
import type { Context, Strings } from "./context.ts";

export class OutgoingFiles {
  readonly uploads: Uploads;
  /** Why the last file was rejected. */
  error: keyof Strings | undefined;
  /** The number of files still being prepared. */
  preparing = 0;
  /** Files selected during this page load. For restored files, only the full history shows whether they were sent. */
  #selectedIds = new Set<string>();
  #referencedIds = new Set<string>();
  /** Uploads that the visitor canceled or removed but a message still references. Saved under `FILES_KEY`. */
  #abandoned: Record<string, true>;
  #queue = Promise.resolve();
  #generation = 0;

  constructor(readonly context: Context) {
    const saved = readStorage(FILES_KEY) as Record<string, true> | null;
    // Without the key, any stored files belong to a previous visitor.
    if (!saved) {
      tryOrNull(() => indexedDB.deleteDatabase(STORAGE_PREFIX));
    }
    this.#abandoned = saved ?? {};
    this.uploads = new Uploads(STORAGE_PREFIX, (...args) => this.#getTarget(...args), context.host.redraw);
  }

  get drafts(): Draft[] {
    const { identity, historyUpTo, timeline } = this.context.snapshot;
    const complete = historyUpTo !== null && timeline.upTo >= historyUpTo;
    const isKnown = (id: string) => complete || !identity?.conversationId || this.#selectedIds.has(id);
    return [...this.uploads.all.values()]
      .filter(({ chat, draft: { id } }) => !chat && !this.#referencedIds.has(id) && isKnown(id))
      .map(({ draft }) => draft);
  }

  get isFull(): boolean {
    return this.drafts.length >= FILES_MAX;
  }

  get isUploading(): boolean {
    return [...this.uploads.all.values()].some(
      ({ chat, state }) => chat && (state === "waiting" || state === "sending"),
    );
  }

  /** Starts uploads whose message is stored, and drops those from other conversations. */
  sync(): void {
    const { messages, identity } = this.context.snapshot;
    const conversationId = identity?.conversationId;

    this.#referencedIds.clear();
    for (const { seq, files = [] } of messages) {
      for (const { id } of files) {
        this.#referencedIds.add(id);
        if (seq && conversationId) {
          this.uploads.release(id, conversationId);
        }
      }
    }

    for (const [id, { chat }] of this.uploads.all) {
      if (chat && chat !== conversationId) {
        this.uploads.remove(id);
      }
    }
  }

  addFiles(files: File[]): void {
    const generation = this.#generation;
    for (const file of files) {
      this.error = undefined;
      this.preparing += 1;
      this.#queue = this.#queue.then(async () => {
        const result = this.isFull ? "too_many" : await prepare(file).catch(() => "not_a_file" as const);
        if (generation !== this.#generation) {
          return;
        }

        if (typeof result === "string") {
          this.error = result;
        } else {
          this.addDraft(result);
        }
        this.preparing -= 1;
        this.context.host.redraw();
      });
    }
  }

  addDraft(draft: Draft): void {
    this.#selectedIds.add(draft.id);
    this.#persist();
    void this.uploads.keep([draft]);
  }

  takeDrafts(): Attachment[] | undefined {
    const files = this.drafts.filter((_, index) => index < FILES_MAX).map(announce);
    for (const { id } of files) {
      this.#referencedIds.add(id);
    }
    this.error = undefined;
    return files.length > 0 ? files : undefined;
  }

  discard(id: string): void {
    this.error = undefined;
    this.uploads.remove(id);
  }

  abandon(id: string): void {
    this.#abandoned[id] = true;
    this.#persist();
    this.uploads.cancel(id);
  }

  isAbandoned(id: string): boolean {
    return this.#abandoned[id] === true;
  }

  clear(): void {
    this.#generation += 1;
    this.preparing = 0;
    this.error = undefined;
    this.#abandoned = {};
    for (const id of this.uploads.all.keys()) {
      this.uploads.cancel(id);
    }
  }

  #persist(): void {
    writeStorage(FILES_KEY, JSON.stringify(this.#abandoned));
  }

  #getTarget(chat: string, id: string): Target | undefined {
    const { identity, paused, offline } = this.context.snapshot;
    // Attempts during an outage would count against the file.
    if (paused || offline || chat !== identity?.conversationId) {
      return undefined;
    }
    return {
      url: new URL(`conversations/${chat}/files/${id}`, this.context.host.api),
      token: identity.token,
    };
  }
}
