/** Caches the server's file metadata. Files arrive after their message, can be removed, and have URLs that expire. */
import type { AnnouncedFile, MessagePage, StoredFile } from "@deskbell/api-client";
import type { Context } from "./context.ts";

export const LOOK_EVERY_MS = 15_000;
/** URLs are valid for at least an hour. */
const FRESH_MS = 30 * 60_000;
const TIMEOUT_MS = 10_000;

export class Stored {
  /** Incremented on each successful refresh. */
  readings = 0;
  #latest = new Map<string, StoredFile>();
  #reading: Promise<void> | undefined;
  #readAt = 0;
  #triedAt = 0;
  #news = -1;
  #awaited = false;

  constructor(readonly context: Context) {}

  /** Whether URLs may have expired, such as after system sleep. */
  get stale(): boolean {
    return Date.now() - this.#readAt > FRESH_MS;
  }

  of(file: AnnouncedFile): StoredFile {
    return this.#latest.get(file.id) ?? { state: "coming", ...file };
  }

  /** Polls for an expected change, since the frame that announces it can be lost. */
  expect(): void {
    this.#awaited = true;
  }

  follow(): void {
    const { open, fileNews: news } = this.context.scene;
    const due = (this.#awaited || this.stale) && Date.now() - this.#triedAt >= LOOK_EVERY_MS;
    if (open && this.#first() && (due || news !== this.#news)) void this.read();
  }

  /** Never rejects. */
  read(): Promise<void> {
    this.#reading ??= this.#readAll()
      .catch(() => this.expect())
      .then(() => {
        this.#reading = undefined;
        this.context.host.redraw();
      });
    return this.#reading;
  }

  #first(): number | undefined {
    return this.context.scene.messages[0]?.seq;
  }

  async #readAll(): Promise<void> {
    this.#news = this.context.scene.fileNews;
    this.#triedAt = Date.now();
    this.#awaited = false;
    let after = (this.#first() ?? 1) - 1;
    for (let more = true; more; ) {
      const signal = AbortSignal.timeout?.(TIMEOUT_MS);
      const response = await this.context.fetch(`messages?after_seq=${after}&limit=200&seen_seq=0`, {
        signal,
      });
      const { messages, has_more }: MessagePage = await response.json();
      for (const { seq, files = [] } of messages) {
        for (const file of files) this.#latest.set(file.id, file);
        after = seq;
      }
      more = has_more && messages.length > 0;
    }
    this.#readAt = Date.now();
    this.readings += 1;
  }
}
