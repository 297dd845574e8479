/** Keeps files in the browser until the server has them, over reloads too, and sends them one after another. */

/** @typedef {import("./prepare.js").Draft} Draft */
/**
 * @typedef {object} Upload
 * @property {Draft} draft
 * @property {number} at When it was kept.
 * @property {"waiting" | "sending" | "failed" | "sent"} state
 * @property {string | undefined} [chat] Known once the server has its message.
 * @property {string | undefined} [code] Why it failed: the server's code, also `body_too_large` from a proxy.
 */
/** @typedef {(chat: string, draft: Draft, signal: AbortSignal) => Promise<Response>} Put */

const KEPT_MS = 7 * 86_400_000;
const RETRY_MIN_MS = 1_000;
const RETRY_MAX_MS = 30_000;
/** A request may take a minute, and as long as its bytes need at 16 kbit/s. */
const timeout = (/** @type {Blob} */ blob) => 60_000 + blob.size / 2;

export class Uploads {
  /** By the file's id. Sent ones stay until the page is left, so that they need not be fetched. @type {Map<string, Upload>} */
  all = new Map();
  /** @type {AbortController | undefined} */
  #request;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  #timer;
  #retryMs = RETRY_MIN_MS;
  #database;
  #put;
  #changed;

  /** @param {string} name of the IndexedDB database @param {Put} put @param {() => void} changed */
  constructor(name, put, changed) {
    this.#database = name;
    this.#put = put;
    this.#changed = changed;
    /** Resolves once `all` has what earlier pages left. */
    this.loaded = this.#load();
    addEventListener("online", () => {
      // A request of the network before may hang for minutes.
      this.#request?.abort();
      this.#retryMs = RETRY_MIN_MS;
      void this.#send();
    });
  }

  /** Call it before their message is sent. @param {Draft[]} drafts */
  async keep(drafts) {
    /** @type {Upload[]} */
    const uploads = drafts.map((draft) => ({ draft, at: Date.now(), state: "waiting" }));
    for (const upload of uploads) this.all.set(upload.draft.id, upload);
    for (const upload of uploads) await this.#store(upload);
  }

  /** The server has the file's message, so the file can follow. Does nothing the second time. @param {string} id @param {string} chat */
  release(id, chat) {
    const upload = this.all.get(id);
    if (!upload || upload.chat) return;
    upload.chat = chat;
    void this.#store(upload);
    void this.#send();
  }

  /** @param {string} id */
  retry(id) {
    const upload = this.all.get(id);
    if (upload?.state === "failed") upload.state = "waiting";
    void this.#send();
  }

  /** @param {string} id */
  remove(id) {
    if (this.all.get(id)?.state === "sending") this.#request?.abort();
    this.all.delete(id);
    void this.#use((files) => files.delete(id));
    this.#changed();
  }

  async #load() {
    const rows = (await this.#use((files) => files.getAll())) ?? [];
    for (const { draft, bytes, type, at, chat } of rows.sort((one, other) => one.at - other.at)) {
      const blob = new Blob([bytes], { type });
      if (Date.now() - at > KEPT_MS) void this.#use((files) => files.delete(draft.id));
      else if (!this.all.has(draft.id))
        this.all.set(draft.id, { draft: { ...draft, blob }, at, chat, state: "waiting" });
    }
    this.#changed();
    void this.#send();
  }

  async #send() {
    const upload = [...this.all.values()].filter(({ chat, state }) => chat && state === "waiting")[0];
    if (this.#request || !upload?.chat) return;
    clearTimeout(this.#timer);
    const request = new AbortController();
    this.#request = request;
    this.#timer = setTimeout(() => request.abort(), timeout(upload.draft.blob));
    upload.state = "sending";
    this.#changed();
    const response = await this.#put(upload.chat, upload.draft, request.signal).catch(() => undefined);
    Object.assign(upload, await outcome(response));
    clearTimeout(this.#timer);
    this.#request = undefined;
    if (response?.ok) void this.#use((files) => files.delete(upload.draft.id));
    const goesOn = /** @type {Upload["state"]} */ (upload.state) !== "waiting";
    const asked = Number(response?.headers.get("Retry-After")) * 1000;
    this.#timer = setTimeout(() => void this.#send(), goesOn ? 0 : asked || this.#retryMs);
    this.#retryMs = goesOn ? RETRY_MIN_MS : Math.min(this.#retryMs * 2, RETRY_MAX_MS);
    this.#changed();
  }

  /** As bytes: Safari's private windows keep no blobs. @param {Upload} upload */
  async #store(upload) {
    const { blob, ...draft } = upload.draft;
    const row = { draft, bytes: await blob.arrayBuffer(), type: blob.type, at: upload.at, chat: upload.chat };
    if (this.all.get(draft.id) === upload && upload.state !== "sent")
      await this.#use((files) => files.put(row, draft.id));
  }

  /**
   * Nothing where the browser keeps no data: files then last as long as the page.
   * @template T @param {(files: IDBObjectStore) => IDBRequest<T>} work @returns {Promise<T | undefined>}
   */
  #use(work) {
    return new Promise((resolve, reject) => {
      const opening = indexedDB.open(this.#database);
      opening.onupgradeneeded = () => opening.result.createObjectStore("files");
      opening.onerror = reject;
      opening.onsuccess = () => {
        const transaction = opening.result.transaction("files", "readwrite");
        const request = work(transaction.objectStore("files"));
        transaction.oncomplete = () => resolve(request.result);
        transaction.onabort = reject;
        opening.result.close();
      };
    }).catch(() => undefined);
  }
}

/** @type {(response: Response | undefined) => Promise<Pick<Upload, "state" | "code">>} */
async function outcome(response) {
  if (!response) return { state: "waiting" };
  if (response.ok) return { state: "sent" };
  const { status } = response;
  const { code = status === 413 ? "body_too_large" : "" } = await response.json().catch(() => ({}));
  const passes =
    (status >= 500 && !/^files_(full|off)$/.test(code)) ||
    status === 408 ||
    status === 429 ||
    code === "broken_body";
  return passes ? { state: "waiting" } : { state: "failed", code };
}
