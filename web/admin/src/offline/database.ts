/**
 * IndexedDB access for the page and the service worker. If storage is unavailable, reads are empty and writes are
 * no-ops.
 */
import type { Conversation, Me, Message } from "../api/types.ts";
import type { Stored } from "../live/state.ts";

export interface Account {
  me: Me;
  /** Determines the time format. */
  country: string | null;
  /** When all cached chats were last known to be current. */
  keptAt: number;
}

export interface KeptChat {
  conversation: Conversation;
  messages: readonly Message[];
}

export type Unsent = Stored & { userId: string };

interface Rows {
  account: Account;
  chats: KeptChat;
  answers: Unsent;
}

/** The Background Sync tag that has the service worker send queued replies. */
export const SYNC_TAG = "answers";

const NAME = "deskbell";
const KEYS = { account: "me.id", chats: "conversation.id", answers: "clientId" };

export async function rowsOf<Name extends keyof Rows>(name: Name): Promise<Rows[Name][]> {
  return (await transact(name, (store) => store.getAll()))?.result ?? [];
}

/** Runs `work` in a transaction, and resolves with its result on commit. */
export function transact<T>(name: keyof Rows, work: (store: IDBObjectStore) => T): Promise<T | undefined> {
  return new Promise<T>((resolve, reject) => {
    const opening = indexedDB.open(NAME, 1);
    opening.onupgradeneeded = () => {
      for (const [store, keyPath] of Object.entries(KEYS))
        opening.result.createObjectStore(store, { keyPath });
    };
    opening.onerror = reject;
    opening.onsuccess = () => {
      const transaction = opening.result.transaction(name, "readwrite");
      const result = work(transaction.objectStore(name));
      transaction.oncomplete = () => resolve(result);
      transaction.onabort = reject;
      opening.result.close();
    };
  }).catch(() => undefined);
}

export async function clear(...names: (keyof Rows)[]): Promise<void> {
  await Promise.all(names.map((name) => transact(name, (store) => store.clear())));
}
