/** What the server has of the chat's files. They arrive after their message, may be removed, and their addresses run out. */
import type { AnnouncedFile, MessagePage, StoredFile } from "@deskbell/api-client";
import type { Context } from "./context.ts";

export const LOOK_EVERY_MS = 15_000;
/** Addresses last an hour at least. */
const FRESH_MS = 30 * 60_000;
const TIMEOUT_MS = 10_000;

export class Stored {
  /** Grows with each reading that got through. */
  readings = 0;
  #latest = new Map<string, StoredFile>();
  #reading: Promise<void> | undefined;
  #readAt = 0;
  #triedAt = 0;
  #news = -1;
  #awaited = false;

  constructor(readonly context: Context) {}

  /** Whether addresses may have run out, as after a computer's sleep. */
  get stale(): boolean {
    return Date.now() - this.#readAt > FRESH_MS;
  }

  of(file: AnnouncedFile): StoredFile {
    return this.#latest.get(file.id) ?? { state: "coming", ...file };
  }

  /** Something that is shown is not as it should be yet. The frame that tells of a change can be lost. */
  expect(): void {
    this.#awaited = true;
  }

  /** Reads again if there is a reason to. */
  follow(): void {
    const { open, fileNews: news } = this.context.scene;
    const due = (this.#awaited || this.stale) && Date.now() - this.#triedAt >= LOOK_EVERY_MS;
    if (open && this.#first() && (due || news !== this.#news)) void this.read();
  }

  /** Never fails. */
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
