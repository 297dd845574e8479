/** Persists chat state in localStorage. If storage is blocked or full, the chat still works without it. */
import type { Memory, Saved } from "../chat/engine.ts";
import type { Identity, Person, Stored } from "../chat/state.ts";
import { IDENTITY_KEY, STORED, VISITOR_KEY } from "../contract.ts";

const PENDING = "deskbell:pending:";
const DRAFT = "deskbell:draft";
const SOUND = "deskbell:sound";

export interface BrowserMemory extends Memory {
  draft(): string;
  saveDraft(text: string): void;
  sound(): boolean;
  saveSound(on: boolean): void;
  /** The visitor the host page had identified when this data was saved. */
  visitor(): Person;
  saveVisitor(visitor: Person): void;
  clear(): void;
}

export function browserMemory(changedElsewhere: () => void): BrowserMemory {
  let channel: BroadcastChannel | null;
  const listen = () => {
    channel?.close();
    channel = attempt(() => new BroadcastChannel("deskbell"));
    if (channel) channel.onmessage = changedElsewhere;
  };
  listen();
  // Receiving a message would evict the page from the back/forward cache.
  window.addEventListener("pagehide", () => channel?.close());
  window.addEventListener("pageshow", listen);
  return {
    load: () => ({ identity: readIdentity(), outbox: readPending() }),
    saveIdentity: (identity) => write(IDENTITY_KEY, identity && JSON.stringify(identity)),
    savePending: ({ clientId, body, urgent, files, writtenAt }) =>
      write(PENDING + clientId, JSON.stringify({ clientId, body, urgent, files, writtenAt })),
    dropPending: (clientId) => write(PENDING + clientId, null),
    announce: () => attempt(() => channel?.postMessage(0)),
    draft: () => attempt(() => localStorage.getItem(DRAFT)) ?? "",
    saveDraft: (text) => write(DRAFT, text || null),
    sound: () => read(SOUND) === true,
    saveSound: (on) => write(SOUND, on ? "true" : null),
    visitor: () => (read(VISITOR_KEY) as Person | null) ?? {},
    saveVisitor: (visitor) => write(VISITOR_KEY, JSON.stringify(visitor)),
    clear: () =>
      attempt(() => {
        for (const key in localStorage) if (key.startsWith(STORED)) localStorage.removeItem(key);
        indexedDB.deleteDatabase(STORED);
      }),
  };
}

function readIdentity(): Identity | null {
  const identity = read(IDENTITY_KEY) as Identity | null;
  return typeof identity?.token === "string" ? identity : null;
}

function readPending(): Saved["outbox"] {
  const outbox: Stored[] = [];
  attempt(() => {
    for (const key in localStorage) {
      const pending = key.startsWith(PENDING) ? (read(key) as Stored | null) : null;
      if (typeof pending?.body === "string") outbox.push(pending);
    }
  });
  return outbox.sort((a, b) => a.writtenAt - b.writtenAt);
}

export function read(key: string): unknown {
  return attempt(() => JSON.parse(localStorage.getItem(key) ?? "null"));
}

export function write(key: string, value: string | null): void {
  attempt(() => (value === null ? localStorage.removeItem(key) : localStorage.setItem(key, value)));
}

export function attempt<T>(action: () => T): T | null {
  try {
    return action();
  } catch {
    return null;
  }
}
