/**
 * Outgoing attachments. The lazy-loaded `Uploads` module keeps their bytes in IndexedDB. Each file's chat is recorded
 * in localStorage, which syncs across tabs.
 */
import type { Draft } from "../../../files/prepare.js";
import type { Upload, Uploads } from "../../../files/uploads.js";
import { Kept } from "../app/kept.ts";
import { part } from "../ui/part.tsx";

/** `aside`: added while writing a note, so not sent with a reply. `announced`: the server has its message. */
export type Stage = "chosen" | "aside" | "announced" | "given_up";

interface Place {
  chat: string;
  stage: Stage;
  at: number;
}

const PLACES = "deskbell:file:";
/** Matches the retention in `Uploads`. */
const KEPT_MS = 7 * 86_400_000;
export const fileDatabase = (userId: string) => `deskbell:files:${userId}`;
const placeIn = (value: unknown) => ((value as Place | null)?.chat ? (value as Place) : null);
const loadUploads = part(() => import("../../../files/uploads.js"));

export class KeptFiles {
  /** Incremented on every change. */
  version = 0;
  readonly places: Map<string, Place>;
  #kept: Kept<Place>;
  #uploads: Uploads | undefined;
  #addresses = new Map<string, string>();
  #listeners = new Set<() => void>();
  #isClosed = false;
  #unfollow: () => void;

  constructor(readonly userId: string) {
    this.#kept = new Kept(`${PLACES}${userId}:`, placeIn);
    this.places = new Map([...this.#kept.all()].sort(([, one], [, next]) => one.at - next.at));
    this.#unfollow = this.#kept.follow((id, place) => this.#show(id, place));
  }

  subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  };

  /** Resumes uploads from earlier page loads. */
  resume(): void {
    if (this.places.size > 0) this.#openSoon();
    for (const [id, { at }] of this.places) if (Date.now() - at > KEPT_MS) this.remove(id);
  }

  upload(id: string): Upload | undefined {
    return this.#uploads?.all.get(id);
  }

  /** A local URL for previewing the file. */
  address(id: string): string | undefined {
    const blob = this.upload(id)?.draft.blob;
    if (blob && !this.#addresses.has(id)) this.#addresses.set(id, URL.createObjectURL(blob));
    return this.#addresses.get(id);
  }

  async add(chat: string, draft: Draft, stage: Stage): Promise<void> {
    const uploads = await this.#open();
    if (this.#isClosed) return;
    const keeping = uploads.keep([draft]);
    // Record the file before awaiting, so logout can find it.
    this.#kept.keep(draft.id, { chat, stage, at: Date.now() });
    await keeping;
    if (!this.#isClosed) this.#put(draft.id, { chat, stage, at: Date.now() });
  }

  move(ids: readonly string[], stage: Stage): void {
    for (const id of ids) {
      const place = this.places.get(id);
      if (place && place.stage !== "given_up") this.#put(id, { ...place, stage });
      // The tab that added the file may have closed.
      if (place) this.#openSoon();
    }
  }

  retry(id: string): void {
    this.#uploads?.retry(id);
  }

  remove(id: string): void {
    this.#put(id, null);
    if (!this.#uploads) this.#openSoon((uploads) => uploads.remove(id));
  }

  forget(chat: string): void {
    for (const [id, place] of this.places) if (place.chat === chat) this.remove(id);
  }

  close(): void {
    this.#isClosed = true;
    this.#unfollow();
    for (const id of this.#uploads?.all.keys() ?? []) this.remove(id);
  }

  async #open(): Promise<Uploads> {
    const { Uploads } = await loadUploads();
    this.#uploads ??= new Uploads(fileDatabase(this.userId), put, () => this.#changed());
    return this.#uploads;
  }

  #openSoon(then?: (uploads: Uploads) => void): void {
    this.#open().then(then, () => undefined);
  }

  #put(id: string, place: Place | null): void {
    if (place) this.#kept.keep(id, place);
    else this.#kept.drop(id);
    this.#show(id, place);
  }

  #show(id: string, place: Place | null): void {
    if (place) this.places.set(id, place);
    else this.places.delete(id);
    if (place && place.stage !== "given_up") return this.#changed();
    URL.revokeObjectURL(this.#addresses.get(id) ?? "");
    this.#addresses.delete(id);
    this.#uploads?.remove(id);
  }

  #changed(): void {
    for (const [id, { chat, stage }] of this.places) {
      const { state, code } = this.upload(id) ?? {};
      if (code === "conversation_not_found") this.remove(id);
      else if (state === "sent") {
        this.places.delete(id);
        this.#kept.drop(id);
      } else if (stage === "announced") this.#uploads?.release(id, chat);
    }
    this.version += 1;
    for (const listener of this.#listeners) listener();
  }
}

async function put(chat: string, { id, blob }: Draft, signal: AbortSignal): Promise<Response> {
  const headers = { "Content-Type": "application/octet-stream" };
  const address = `/api/v1/conversations/${chat}/files/${id}`;
  const response = await fetch(address, { method: "PUT", headers, body: blob, signal });
  if (response.status === 401) throw new Error("upload paused until the next login");
  return response;
}

export const fileStores = new Map<string, KeptFiles>();

export function filesOf(userId: string): KeptFiles {
  const store = fileStores.get(userId) ?? new KeptFiles(userId);
  fileStores.set(userId, store);
  return store;
}
