/** Caches the server's file metadata. Files arrive after their message, can be removed, and have URLs that expire. */
import type { Attachment, ChatFile, MessagePage } from "@deskbell/api-client";
import type { Context } from "./context.ts";

export const POLL_INTERVAL_MS = 15_000;
/** URLs are valid for at least an hour. */
const STALE_AFTER_MS = 30 * 60_000;
const TIMEOUT_MS = 10_000;

export class MetadataCache {
  /** Incremented on each successful refresh. */
  refreshCount = 0;
  #latest = new Map<string, ChatFile>();
  #refreshing: Promise<void> | undefined;
  #refreshedAt = 0;
  #triedAt = 0;
  #version = -1;
  #needsRefresh = false;

  constructor(readonly context: Context) {}

  /** Whether URLs may have expired, such as after system sleep. */
  get stale(): boolean {
    return Date.now() - this.#refreshedAt > STALE_AFTER_MS;
  }

  get(file: Attachment): ChatFile {
    return this.#latest.get(file.id) ?? { state: "coming", ...file };
  }

  /** Polls for an expected change, since the frame that announces it can be lost. */
  requestRefresh(): void {
    this.#needsRefresh = true;
  }

  refreshIfNeeded(): void {
    const { open, fileNews: version } = this.context.snapshot;
    const due = (this.#needsRefresh || this.stale) && Date.now() - this.#triedAt >= POLL_INTERVAL_MS;
    if (open && this.#firstSeq() && (due || version !== this.#version)) {
      void this.refresh();
    }
  }

  /** Never rejects. */
  refresh(): Promise<void> {
    this.#refreshing ??= this.#fetchAll()
      .catch(() => this.requestRefresh())
      .then(() => {
        this.#refreshing = undefined;
        this.context.host.redraw();
      });
    return this.#refreshing;
  }

  #firstSeq(): number | undefined {
    return this.context.snapshot.messages[0]?.seq;
  }

  async #fetchAll(): Promise<void> {
    this.#version = this.context.snapshot.fileNews;
    this.#triedAt = Date.now();
    this.#needsRefresh = false;

    let after = (this.#firstSeq() ?? 1) - 1;
    for (let more = true; more;) {
      const signal = AbortSignal.timeout?.(TIMEOUT_MS);
      const response = await this.context.fetch(`messages?after_seq=${after}&limit=200&seen_seq=0`, {
        signal,
      });
      const { messages, has_more }: MessagePage = await response.json();

      for (const { seq, files = [] } of messages) {
        for (const file of files) {
          this.#latest.set(file.id, file);
        }
        after = seq;
      }
      more = has_more && messages.length > 0;
    }

    this.#refreshedAt = Date.now();
    this.refreshCount += 1;
  }
}
