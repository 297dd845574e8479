/**
 * Outgoing attachments. The lazy-loaded `Uploads` module keeps their bytes in IndexedDB. Each file's chat is recorded
 * in localStorage, which syncs across tabs.
 */
import type { Draft } from "../../../files/prepare.js";
import type { Upload, Uploads } from "../../../files/uploads.js";
import { LocalStore } from "../app/local-store.ts";
import { lazyImport } from "../ui/lazy-import.tsx";

/** `aside`: added while writing a note, so not sent with a reply. `announced`: the server has its message. */
type AttachmentStage = "chosen" | "aside" | "announced" | "given_up";

interface AttachmentEntry {
  chat: string;
  stage: AttachmentStage;
  at: number;
}

const KEY_PREFIX = "deskbell:file:";
/** Matches the retention in `Uploads`. */
const RETENTION_MS = 7 * 86_400_000;
export const fileDatabaseName = (userId: string) => `deskbell:files:${userId}`;
const parseEntry = (value: unknown) =>
  (value as AttachmentEntry | null)?.chat ? (value as AttachmentEntry) : null;
const loadUploads = lazyImport(() => import("../../../files/uploads.js"));

export class AttachmentStore {
  /** Incremented on every change. */
  version = 0;
  readonly entries: Map<string, AttachmentEntry>;
  #storage: LocalStore<AttachmentEntry>;
  #uploads: Uploads | undefined;
  #objectUrls = new Map<string, string>();
  #listeners = new Set<() => void>();
  #isClosed = false;
  #unsubscribe: () => void;

  constructor(readonly userId: string) {
    this.#storage = new LocalStore(`${KEY_PREFIX}${userId}:`, parseEntry);
    this.entries = new Map([...this.#storage.all()].sort(([, a], [, b]) => a.at - b.at));
    this.#unsubscribe = this.#storage.subscribe((id, entry) => this.#apply(id, entry));
  }

  subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  };

  /** Resumes uploads from earlier page loads. */
  resume(): void {
    if (this.entries.size > 0) {
      this.#openInBackground();
    }
    for (const [id, { at }] of this.entries) {
      if (Date.now() - at > RETENTION_MS) {
        this.remove(id);
      }
    }
  }

  upload(id: string): Upload | undefined {
    return this.#uploads?.all.get(id);
  }

  /** A local URL for previewing the file. */
  objectUrl(id: string): string | undefined {
    const blob = this.upload(id)?.draft.blob;
    if (blob && !this.#objectUrls.has(id)) {
      this.#objectUrls.set(id, URL.createObjectURL(blob));
    }
    return this.#objectUrls.get(id);
  }

  async add(chat: string, draft: Draft, stage: AttachmentStage): Promise<void> {
    const uploads = await this.#open();
    if (this.#isClosed) {
      return;
    }
    const saving = uploads.keep([draft]);
    // Record the file before awaiting, so logout can find it.
    this.#storage.set(draft.id, { chat, stage, at: Date.now() });
    await saving;
    if (!this.#isClosed) {
      this.#put(draft.id, { chat, stage, at: Date.now() });
    }
  }

  setStage(ids: readonly string[], stage: AttachmentStage): void {
    for (const id of ids) {
      const entry = this.entries.get(id);
      if (entry && entry.stage !== "given_up") {
        this.#put(id, { ...entry, stage });
      }
      // The tab that added the file may have closed.
      if (entry) {
        this.#openInBackground();
      }
    }
  }

  retry(id: string): void {
    this.#uploads?.retry(id);
  }

  /** Gives up on a file whose message was already sent. */
  cancel(id: string): void {
    this.#uploads?.cancel(id);
    this.setStage([id], "given_up");
  }

  remove(id: string): void {
    this.#put(id, null);
    if (!this.#uploads) {
      this.#openInBackground((uploads) => uploads.remove(id));
    }
  }

  purgeChat(chat: string): void {
    for (const [id, entry] of this.entries) {
      if (entry.chat === chat) {
        this.remove(id);
      }
    }
  }

  close(): void {
    this.#isClosed = true;
    this.#unsubscribe();
    for (const id of this.#uploads?.all.keys() ?? []) {
      this.remove(id);
    }
  }

  async #open(): Promise<Uploads> {
    const { Uploads } = await loadUploads();
    this.#uploads ??= new Uploads(fileDatabaseName(this.userId), uploadTarget, () => this.#onChange());
    return this.#uploads;
  }

  #openInBackground(onOpen?: (uploads: Uploads) => void): void {
    this.#open().then(onOpen, () => undefined);
  }

  #put(id: string, entry: AttachmentEntry | null): void {
    if (entry) {
      this.#storage.set(id, entry);
    } else {
      this.#storage.remove(id);
    }
    this.#apply(id, entry);
  }

  #apply(id: string, entry: AttachmentEntry | null): void {
    if (entry) {
      this.entries.set(id, entry);
    } else {
      this.entries.delete(id);
    }
    if (entry && entry.stage !== "given_up") {
      return this.#onChange();
    }
    URL.revokeObjectURL(this.#objectUrls.get(id) ?? "");
    this.#objectUrls.delete(id);
    this.#uploads?.remove(id);
  }

  #onChange(): void {
    for (const [id, { chat, stage }] of this.entries) {
      const { state, code } = this.upload(id) ?? {};
      if (code === "conversation_not_found") {
        this.remove(id);
      } else if (state === "sent") {
        this.entries.delete(id);
        this.#storage.remove(id);
      } else if (stage === "announced") {
        this.#uploads?.release(id, chat);
      }
    }
    this.version += 1;
    for (const listener of this.#listeners) {
      listener();
    }
  }
}

const uploadTarget = (chat: string, id: string) => ({ url: `/api/v1/conversations/${chat}/files/${id}` });

export const attachmentStores = new Map<string, AttachmentStore>();

export function getAttachmentStore(userId: string): AttachmentStore {
  const store = attachmentStores.get(userId) ?? new AttachmentStore(userId);
  attachmentStores.set(userId, store);
  return store;
}
