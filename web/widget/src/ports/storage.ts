/** Persists chat state in localStorage. If storage is blocked or full, the chat still works without it. */
import type { ChatStorage, PersistedState } from "../chat/engine.ts";
import type { Identity, PageVisitor, PersistedMessage, Visitor } from "../chat/state.ts";
import { IDENTITY_KEY, STORAGE_PREFIX, VISITOR_KEY } from "../contract.ts";

const PENDING_PREFIX = "deskbell:pending:";
const DRAFT_KEY = "deskbell:draft";
const URGENT_DRAFT_KEY = "deskbell:urgent-draft";
const CONTACT_DRAFT_KEY = "deskbell:contact-draft";
const SOUND_KEY = "deskbell:sound";

export interface BrowserStorage extends ChatStorage {
  draft(): string;
  saveDraft(text: string): void;
  isDraftUrgent(): boolean;
  saveDraftUrgency(isUrgent: boolean): void;
  contactDraft(): Visitor;
  saveContactDraft(contact: Visitor | null): void;
  sound(): boolean;
  saveSound(on: boolean): void;
  /** The visitor the host page had identified when this data was saved. */
  visitor(): PageVisitor;
  saveVisitor(visitor: PageVisitor): void;
  clear(): void;
}

export function createBrowserStorage(onOtherTabChange: () => void): BrowserStorage {
  let channel: BroadcastChannel | null;
  const listen = () => {
    channel?.close();
    channel = tryOrNull(() => new BroadcastChannel("deskbell"));
    if (channel) {
      channel.onmessage = onOtherTabChange;
    }
  };

  listen();
  // Receiving a message would evict the page from the back/forward cache.
  window.addEventListener("pagehide", () => channel?.close());
  window.addEventListener("pageshow", listen);

  return {
    load: () => ({ identity: readIdentity(), outbox: readPending() }),
    saveIdentity: (identity) => writeStorage(IDENTITY_KEY, identity && JSON.stringify(identity)),
    savePending: ({ clientId, body, urgent, notUrgent, files, writtenAt }) =>
      writeStorage(
        PENDING_PREFIX + clientId,
        JSON.stringify({ clientId, body, urgent, notUrgent, files, writtenAt }),
      ),
    dropPending: (clientId) => writeStorage(PENDING_PREFIX + clientId, null),
    notifyTabs: () => tryOrNull(() => channel?.postMessage(0)),
    draft: () => tryOrNull(() => localStorage.getItem(DRAFT_KEY)) ?? "",
    saveDraft: (text) => writeStorage(DRAFT_KEY, text || null),
    isDraftUrgent: () => readStorage(URGENT_DRAFT_KEY) === true,
    saveDraftUrgency: (isUrgent) => writeStorage(URGENT_DRAFT_KEY, isUrgent ? "true" : null),
    contactDraft: () => (readStorage(CONTACT_DRAFT_KEY) as Visitor | null) ?? {},
    saveContactDraft: (contact) => writeStorage(CONTACT_DRAFT_KEY, contact && JSON.stringify(contact)),
    sound: () => readStorage(SOUND_KEY) === true,
    saveSound: (on) => writeStorage(SOUND_KEY, on ? "true" : null),
    visitor: () => (readStorage(VISITOR_KEY) as PageVisitor | null) ?? {},
    saveVisitor: (visitor) => writeStorage(VISITOR_KEY, JSON.stringify(visitor)),
    clear: () =>
      tryOrNull(() => {
        for (const key in localStorage) {
          if (key.startsWith(STORAGE_PREFIX)) {
            localStorage.removeItem(key);
          }
        }
        indexedDB.deleteDatabase(STORAGE_PREFIX);
      }),
  };
}

function readIdentity(): Identity | null {
  const identity = readStorage(IDENTITY_KEY) as Identity | null;
  return typeof identity?.token === "string" ? identity : null;
}

function readPending(): PersistedState["outbox"] {
  const outbox: PersistedMessage[] = [];
  tryOrNull(() => {
    for (const key in localStorage) {
      const pending = key.startsWith(PENDING_PREFIX) ? (readStorage(key) as PersistedMessage | null) : null;
      if (typeof pending?.body === "string") {
        outbox.push(pending);
      }
    }
  });
  return outbox.sort((a, b) => a.writtenAt - b.writtenAt);
}

export function readStorage(key: string): unknown {
  return tryOrNull(() => JSON.parse(localStorage.getItem(key) ?? "null"));
}

export function writeStorage(key: string, value: string | null): void {
  tryOrNull(() => (value === null ? localStorage.removeItem(key) : localStorage.setItem(key, value)));
}

export function tryOrNull<T>(action: () => T): T | null {
  try {
    return action();
  } catch {
    return null;
  }
}
