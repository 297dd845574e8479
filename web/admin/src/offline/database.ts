/**
 * IndexedDB access for the page and the service worker. If storage is unavailable, reads are empty and writes are
 * no-ops.
 */
import type { Conversation, Me, Message } from "@deskbell/core/api/types.ts";
import type { StoredReply } from "@deskbell/core/live/state.ts";

export interface CachedAccount {
  me: Me;
  /** Determines the time format. */
  country: string | null;
  /** When all cached chats were last known to be current. */
  keptAt: number;
}

export interface CachedChat {
  conversation: Conversation;
  messages: readonly Message[];
}

export type UnsentReply = StoredReply & { userId: string };

interface Rows {
  account: CachedAccount;
  chats: CachedChat;
  answers: UnsentReply;
}

/** The Background Sync tag that has the service worker send queued replies. */
export const SYNC_TAG = "answers";

const DB_NAME = "deskbell";
const KEY_PATHS = { account: "me.id", chats: "conversation.id", answers: "clientId" };

export async function getAllRows<Name extends keyof Rows>(name: Name): Promise<Rows[Name][]> {
  return (await transact(name, (store) => store.getAll()))?.result ?? [];
}

/** Runs `work` in a transaction, and resolves with its result on commit. */
export function transact<T>(name: keyof Rows, work: (store: IDBObjectStore) => T): Promise<T | undefined> {
  return new Promise<T>((resolve, reject) => {
    const request = indexedDB.open(DB_NAME, 1);
    request.onupgradeneeded = () => {
      for (const [store, keyPath] of Object.entries(KEY_PATHS)) {
        request.result.createObjectStore(store, { keyPath });
      }
    };
    request.onerror = reject;
    request.onsuccess = () => {
      const transaction = request.result.transaction(name, "readwrite");
      const result = work(transaction.objectStore(name));
      transaction.oncomplete = () => resolve(result);
      transaction.onabort = reject;
      request.result.close();
    };
  }).catch(() => undefined);
}

export async function clearStores(...names: (keyof Rows)[]): Promise<void> {
  await Promise.all(names.map((name) => transact(name, (store) => store.clear())));
}
