/** Sequential upload queue. Files persist across reloads until the server has them. */

import { BYTES_MAX, PHOTO_BYTES_MAX } from "./prepare.js";

/** @typedef {import("./prepare.js").Draft} Draft */
/**
 * @typedef {object} Upload
 * @property {Draft} draft
 * @property {number} at When it was queued.
 * @property {"waiting" | "sending" | "failed" | "sent"} state
 * @property {number} [failures] Attempts that got no response.
 * @property {number} [percent] How much of the current attempt has been sent.
 * @property {string | undefined} [chat] Set once the server has stored the file's message.
 * @property {string | undefined} [code] The server's error code, `body_too_large` for a proxy's 413, or `interrupted`.
 */
/** @typedef {{ url: string | URL, token?: string }} Target */
/** @typedef {(chat: string, id: string) => Target | undefined} GetTarget Returns nothing to postpone the upload. */
/** @typedef {{ status: number, code?: string, retryAfterMs?: number }} Result The status is 0 without a response. */

const RETENTION_MS = 7 * 86_400_000;
const RETRY_MIN_MS = 1_000;
const RETRY_MAX_MS = 30_000;
/** For files larger than a photo. A proxy's cross-origin 413 and a file that was moved both look like a network error. */
const FAILURES_MAX = 5;
/** One minute plus the transfer time at 16 kbit/s. */
const timeoutMs = (/** @type {Blob} */ blob) => 60_000 + blob.size / 2;

export class Uploads {
  /**
   * Keyed by file ID. Sent files stay until page unload to avoid downloading them.
   * @type {Map<string, Upload>}
   */
  all = new Map();
  /** @type {AbortController | undefined} */
  #request;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  #retryMs = RETRY_MIN_MS;
  #database;
  #getTarget;
  #changed;

  /** @param {string} name of the IndexedDB database @param {GetTarget} getTarget @param {() => void} changed */
  constructor(name, getTarget, changed) {
    this.#database = name;
    this.#getTarget = getTarget;
    this.#changed = changed;
    /** Resolves once `all` includes uploads saved by earlier page loads. */
    this.loaded = this.#load();
    addEventListener("online", () => {
      // A request made on the previous network can hang for minutes.
      this.#request?.abort();
      this.#retryMs = RETRY_MIN_MS;
      for (const [id, { code }] of this.all) {
        if (code === "interrupted") {
          this.retry(id);
        }
      }
      void this.#send();
    });
  }

  /** Saves the drafts. Call before sending their message. @param {Draft[]} drafts */
  async keep(drafts) {
    /** @type {Upload[]} */
    const uploads = drafts.map((draft) => ({ draft, at: Date.now(), state: "waiting" }));
    for (const upload of uploads) {
      this.all.set(upload.draft.id, upload);
    }
    for (const upload of uploads) {
      await this.#store(upload);
    }
  }

  /**
   * Starts the upload once the server has stored the file's message. Idempotent.
   * @param {string} id @param {string} chat
   */
  release(id, chat) {
    const upload = this.all.get(id);
    if (!upload || upload.chat) {
      return;
    }
    upload.chat = chat;
    void this.#store(upload);
    void this.#send();
  }

  /** @param {string} id */
  retry(id) {
    const upload = this.all.get(id);
    if (upload?.state === "failed") {
      Object.assign(upload, { state: "waiting", failures: 0 });
    }
    void this.#send();
  }

  /** @param {string} id */
  remove(id) {
    if (this.all.get(id)?.state === "sending") {
      this.#request?.abort();
    }
    this.all.delete(id);
    void this.#use((files) => files.delete(id));
    this.#changed();
  }

  /** Removes a file and tells the server, so that the other side stops waiting for it. @param {string} id */
  cancel(id) {
    const { chat, state } = this.all.get(id) ?? {};
    this.remove(id);
    if (chat && state !== "sent") {
      void put(this.#getTarget(chat, id), new Blob());
    }
  }

  async #load() {
    const rows = (await this.#use((files) => files.getAll())) ?? [];
    for (const { draft, bytes, type, at, chat } of rows.sort((a, b) => a.at - b.at)) {
      const blob = new Blob([bytes], { type });
      if (Date.now() - at > RETENTION_MS) {
        void this.#use((files) => files.delete(draft.id));
      } else if (!this.all.has(draft.id)) {
        this.all.set(draft.id, { draft: { ...draft, blob }, at, chat, state: "waiting" });
      }
    }
    this.#changed();
    void this.#send();
  }

  async #send() {
    const waiting = [...this.all.values()].filter(({ chat, state }) => chat && state === "waiting");
    // A file that keeps failing mustn't hold up the others.
    const [upload] = waiting.sort((a, b) => (a.failures ?? 0) - (b.failures ?? 0));
    if (this.#request || !upload?.chat) {
      return;
    }
    clearTimeout(this.#timer);
    const request = new AbortController();
    this.#request = request;
    this.#timer = setTimeout(() => request.abort(), timeoutMs(upload.draft.blob));
    upload.state = "sending";
    upload.percent = 0;
    this.#changed();
    const { id, blob } = upload.draft;
    const target = this.#getTarget(upload.chat, id);
    const result = await put(target, blob, request.signal, (percent) => {
      if (percent === upload.percent) {
        return;
      }
      upload.percent = percent;
      this.#changed();
    });
    if (target && !result.status && navigator.onLine) {
      upload.failures = (upload.failures ?? 0) + 1;
    }
    const isHopeless =
      !result.status && blob.size > PHOTO_BYTES_MAX && (upload.failures ?? 0) >= FAILURES_MAX;
    const outcome = isHopeless ? { state: "failed", code: "interrupted" } : classify(result);
    Object.assign(upload, outcome, { percent: 0 });
    clearTimeout(this.#timer);
    this.#request = undefined;
    if (outcome.state === "sent") {
      void this.#use((files) => files.delete(id));
    }
    const isSettled = outcome.state !== "waiting" || !this.all.has(id);
    this.#timer = setTimeout(() => void this.#send(), isSettled ? 0 : result.retryAfterMs || this.#retryMs);
    this.#retryMs = isSettled ? RETRY_MIN_MS : Math.min(this.#retryMs * 2, RETRY_MAX_MS);
    this.#changed();
  }

  /** Stores raw bytes if they fit in memory, since Safari can't store blobs in private mode. @param {Upload} upload */
  async #store(upload) {
    const { blob, ...draft } = upload.draft;
    const bytes = blob.size > BYTES_MAX ? blob : await blob.arrayBuffer();
    const row = { draft, bytes, type: blob.type, at: upload.at, chat: upload.chat };
    if (this.all.get(draft.id) === upload && upload.state !== "sent") {
      await this.#use((files) => files.put(row, draft.id));
    }
  }

  /**
   * Runs a transaction. Resolves to undefined if storage is unavailable, leaving files in memory only.
   * @template T @param {(files: IDBObjectStore) => IDBRequest<T>} work @returns {Promise<T | undefined>}
   */
  #use(work) {
    return new Promise((resolve, reject) => {
      const openRequest = indexedDB.open(this.#database);
      openRequest.onupgradeneeded = () => openRequest.result.createObjectStore("files");
      openRequest.onerror = reject;
      openRequest.onsuccess = () => {
        const transaction = openRequest.result.transaction("files", "readwrite");
        const request = work(transaction.objectStore("files"));
        transaction.oncomplete = () => resolve(request.result);
        transaction.onabort = reject;
        openRequest.result.close();
      };
    }).catch(() => undefined);
  }
}

/**
 * Uses `XMLHttpRequest`, because `fetch` doesn't report upload progress. Never rejects.
 * @type {(target: Target | undefined, body: Blob, signal?: AbortSignal, onProgress?: (percent: number) => void) => Promise<Result>}
 */
function put(target, body, signal, onProgress) {
  return new Promise((resolve) => {
    if (!target) {
      return resolve({ status: 0 });
    }
    const request = new XMLHttpRequest();
    request.open("PUT", target.url);
    request.responseType = "json";
    request.setRequestHeader("Content-Type", "application/octet-stream");
    if (target.token) {
      request.setRequestHeader("Authorization", `Bearer ${target.token}`);
    }
    request.upload.onprogress = ({ loaded }) => onProgress?.(Math.floor((100 * loaded) / body.size));
    request.onloadend = () => {
      const retryAfterMs = Number(request.status >= 400 && request.getResponseHeader("Retry-After")) * 1000;
      resolve({ status: request.status, code: request.response?.code, retryAfterMs });
    };
    signal?.addEventListener("abort", () => request.abort());
    request.send(body);
  });
}

/** After a 401, the upload resumes at the next login. @type {(result: Result) => Pick<Upload, "state" | "code">} */
function classify({ status, code = status === 413 ? "body_too_large" : "" }) {
  if (status >= 200 && status < 300) {
    return { state: "sent" };
  }
  const isRetryable =
    (status >= 500 && !/^files_(full|off)$/.test(code)) ||
    [0, 401, 408, 429].includes(status) ||
    ["broken_body", "origin_not_allowed"].includes(code);
  return isRetryable ? { state: "waiting" } : { state: "failed", code };
}
