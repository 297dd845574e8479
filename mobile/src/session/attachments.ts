import { Problem, parseProblem } from "@deskbell/core/api/problem.ts";
import { uploadErrorMessage } from "@deskbell/core/conversations/file-strings.ts";
import { classifyError } from "@deskbell/core/live/classify-error.ts";
import { randomUUID } from "expo-crypto";
import type { Server } from "../account/server.ts";
import { deleteFile, readFile, type SavedFile, saveFile } from "../device/files.ts";
import { Table } from "../device/table.ts";

export const FILES_MAX = 10;
/** Enough for a photo or a two-minute recording at 50 kbit/s. */
const UPLOAD_TIMEOUT_MS = 180_000;
const RETRY_MS = 10_000;

export type DraftFile = SavedFile & { duration_ms?: number };

/**
 * - `queued`: its reply is in the outbox.
 * - `uploading`: the server has its reply, and expects the file.
 * - `canceled`: the server must be told to stop expecting it.
 */
type Stage = "draft" | "queued" | "uploading" | "failed" | "canceled";

export interface Attachment {
  chat: string;
  file: DraftFile;
  stage: Stage;
  addedAt: number;
  /** Why it failed. */
  error?: string;
}

/** Photos and recordings, from the moment they're attached until the server has them. */
export class Attachments {
  /** By file ID. */
  readonly table: Table<Attachment>;
  #isRunning = false;
  #isUploading = false;
  #timer: ReturnType<typeof setTimeout> | undefined;

  constructor(
    prefix: string,
    private readonly server: Server,
  ) {
    this.table = new Table(prefix);
  }

  async add(chat: string, cacheUri: string, details: Omit<DraftFile, "id">): Promise<void> {
    const file = { id: randomUUID(), ...details };
    await saveFile(file, cacheUri);
    this.table.set(file.id, { chat, file, stage: "draft", addedAt: Date.now() });
  }

  inDraft(chat: string): DraftFile[] {
    return this.#inStage("draft").flatMap((entry) => (entry.chat === chat ? entry.file : []));
  }

  /** Skips files in other stages, because the server can confirm a reply more than once. */
  advance(files: readonly { id: string }[], from: Stage, to: Stage): void {
    for (const { id } of files) {
      const entry = this.table.get(id);
      if (entry?.stage === from) {
        this.table.set(id, { ...entry, stage: to });
      }
    }
    void this.#uploadNext();
  }

  remove(id: string): void {
    const entry = this.table.get(id);
    this.table.remove(id);
    if (entry) {
      deleteFile(entry.file);
    }
  }

  start(): void {
    this.#isRunning = true;
    void this.#uploadNext();
  }

  /** Lets the current upload finish. */
  stop(): void {
    this.#isRunning = false;
    clearTimeout(this.#timer);
  }

  #inStage(...stages: Stage[]): Attachment[] {
    const entries = [...this.table.all().values()].filter(({ stage }) => stages.includes(stage));
    return entries.sort((a, b) => a.addedAt - b.addedAt);
  }

  async #uploadNext(): Promise<void> {
    const [next] = this.#inStage("uploading", "canceled");
    if (!next || !this.#isRunning || this.#isUploading) {
      return;
    }
    clearTimeout(this.#timer);
    this.#isUploading = true;
    const waitMs = await this.#attempt(next);
    this.#isUploading = false;
    if (this.#isRunning) {
      this.#timer = setTimeout(() => this.#uploadNext(), waitMs);
    }
  }

  /** Returns how long to wait before the next attempt. */
  async #attempt(entry: Attachment): Promise<number> {
    const { id } = entry.file;
    try {
      await this.#upload(entry);
      this.remove(id);
    } catch (error) {
      const failure = classifyError(error);
      if (failure === "expired") {
        return RETRY_MS;
      }
      if (failure.kind === "passing") {
        return Math.max(RETRY_MS, failure.retryAfterMs);
      }
      if (Problem.is(error, "broken_body")) {
        return RETRY_MS;
      }

      if (entry.stage === "canceled" || Problem.is(error, "conversation_not_found")) {
        this.remove(id);
      } else if (Problem.is(error) && this.table.get(id)) {
        this.table.set(id, { ...entry, stage: "failed", error: uploadErrorMessage(error.code) });
      }
    }
    return 0;
  }

  /** The server rejects an empty file, and then tells the customer that it isn't coming. */
  async #upload({ chat, file, stage }: Attachment): Promise<void> {
    const empty = new Uint8Array();
    const response = await this.server.fetch(`/api/v1/conversations/${chat}/files/${file.id}`, {
      method: "PUT",
      headers: { "Content-Type": "application/octet-stream" },
      body: stage === "canceled" ? empty : await readFile(file).catch(() => empty),
      signal: AbortSignal.timeout(UPLOAD_TIMEOUT_MS),
    });
    if (!response.ok) {
      throw await parseProblem(response);
    }
  }
}
