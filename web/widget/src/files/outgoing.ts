/** Tracks the visitor's files from selection through upload. Files not yet part of a message appear in the tray. */
import type { AnnouncedFile } from "@deskbell/api-client";
import { announce, type Draft, FILES_MAX, prepare } from "../../../files/prepare.js";
import { Uploads } from "../../../files/uploads.js";
import { FILES_KEY, STORED } from "../contract.ts";
import { attempt, read, write } from "../ports/memory.ts";
import type { Context, Words } from "./context.ts";

export class Outgoing {
  readonly uploads: Uploads;
  /** Why the last file was rejected. */
  note: keyof Words | undefined;
  /** The number of files still being prepared. */
  preparing = 0;
  /** Files selected during this page load. For restored files, only the full history shows whether they were sent. */
  #chosen = new Set<string>();
  #named = new Set<string>();
  /** Failed uploads that the visitor removed but a message still references. Saved under `FILES_KEY`. */
  #givenUp: Record<string, true>;
  #queue = Promise.resolve();
  #visit = 0;

  constructor(readonly context: Context) {
    const kept = read(FILES_KEY) as Record<string, true> | null;
    // Without the key, any stored files belong to a previous visitor.
    if (!kept) attempt(() => indexedDB.deleteDatabase(STORED));
    this.#givenUp = kept ?? {};
    this.uploads = new Uploads(STORED, (...what) => this.#put(...what), context.host.redraw);
  }

  get drafts(): Draft[] {
    const { identity, historyUpTo, timeline } = this.context.scene;
    const complete = historyUpTo !== null && timeline.upTo >= historyUpTo;
    const isKnown = (id: string) => complete || !identity?.conversationId || this.#chosen.has(id);
    return [...this.uploads.all.values()]
      .filter(({ chat, draft: { id } }) => !chat && !this.#named.has(id) && isKnown(id))
      .map(({ draft }) => draft);
  }

  get isFull(): boolean {
    return this.drafts.length >= FILES_MAX;
  }

  /** Starts uploads whose message is stored, and drops those from other conversations. */
  follow(): void {
    const { messages, identity } = this.context.scene;
    const ours = identity?.conversationId;
    this.#named.clear();
    for (const { seq, files = [] } of messages) {
      for (const { id } of files) {
        this.#named.add(id);
        if (seq && ours) this.uploads.release(id, ours);
      }
    }
    for (const [id, { chat }] of this.uploads.all) if (chat && chat !== ours) this.uploads.remove(id);
  }

  take(files: File[]): void {
    const visit = this.#visit;
    for (const file of files) {
      this.note = undefined;
      this.preparing += 1;
      this.#queue = this.#queue.then(async () => {
        const made = this.isFull
          ? "too_many"
          : await prepare(file, this.context.scene.info?.reads_heic).catch(() => "not_a_file" as const);
        if (visit !== this.#visit) return;
        if (typeof made === "string") this.note = made;
        else this.keep(made);
        this.preparing -= 1;
        this.context.host.redraw();
      });
    }
  }

  keep(draft: Draft): void {
    this.#chosen.add(draft.id);
    this.#mark();
    void this.uploads.keep([draft]);
  }

  hand(): AnnouncedFile[] | undefined {
    const files = this.drafts.filter((_, place) => place < FILES_MAX).map(announce);
    for (const { id } of files) this.#named.add(id);
    this.note = undefined;
    return files.length > 0 ? files : undefined;
  }

  discard(id: string): void {
    this.note = undefined;
    this.uploads.remove(id);
  }

  giveUp(id: string): void {
    this.#givenUp[id] = true;
    this.#mark();
    this.uploads.remove(id);
  }

  isGivenUp(id: string): boolean {
    return this.#givenUp[id] === true;
  }

  clear(): void {
    this.#visit += 1;
    this.preparing = 0;
    this.note = undefined;
    this.#givenUp = {};
    for (const id of this.uploads.all.keys()) this.uploads.remove(id);
  }

  #mark(): void {
    write(FILES_KEY, JSON.stringify(this.#givenUp));
  }

  async #put(chat: string, { id, blob }: Draft, signal: AbortSignal): Promise<Response> {
    if (chat !== this.context.scene.identity?.conversationId)
      throw new Error("file belongs to a different chat");
    const headers = { "Content-Type": "application/octet-stream" };
    return this.context.fetch(`files/${id}`, { method: "PUT", headers, body: blob, signal });
  }
}
