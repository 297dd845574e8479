/** The installed app's offline cache of one user's chats, in IndexedDB and in memory. */
import { type CachedAccount, type CachedChat, clearStores, getAllRows, transact } from "./database.ts";

const RETENTION_MS = 7 * 86_400_000;

export class OfflineCache {
  account: CachedAccount | undefined;
  readonly chats = new Map<string, CachedChat>();
  /** Keeps in-flight requests from restoring purged data. */
  #isClosed = false;
  #deleted = new Set<string>();

  get isExpired(): boolean {
    return this.account !== undefined && Date.now() - this.account.keptAt > RETENTION_MS;
  }

  async saveAccount(account: CachedAccount): Promise<void> {
    if (this.#isClosed) {
      return;
    }
    this.account = account;
    await transact("account", (store) => store.put(account));
  }

  async saveChats(chats: readonly CachedChat[]): Promise<void> {
    if (this.#isClosed) {
      return;
    }
    const wanted = chats.filter(({ conversation }) => !this.#deleted.has(conversation.id));
    for (const chat of wanted) {
      this.chats.set(chat.conversation.id, chat);
    }
    await transact("chats", (store) => wanted.map((chat) => store.put(chat)));
  }

  async evict(id: string): Promise<void> {
    this.chats.delete(id);
    await transact("chats", (store) => store.delete(id));
  }

  purge(id: string): Promise<void> {
    this.#deleted.add(id);
    return this.evict(id);
  }

  close(): void {
    this.#isClosed = true;
    this.account = undefined;
    this.chats.clear();
  }
}

let current = new OfflineCache();
let loading: Promise<void> | undefined;

export const currentCache = (): OfflineCache => current;

/** Loads the cache, purging it if it has expired or belongs to another user. */
export async function loadCache(userId?: string): Promise<OfflineCache> {
  loading ??= read(current);
  await loading;
  const owner = current.account?.me.id;
  if (current.isExpired || (owner && userId && owner !== userId)) {
    await purgeCache();
  }
  return current;
}

async function read(cache: OfflineCache): Promise<void> {
  const [[account], chats] = await Promise.all([getAllRows("account"), getAllRows("chats")]);
  if (!account) {
    return chats.length > 0 ? clearStores("chats") : undefined;
  }
  cache.account = account;
  for (const chat of chats) {
    cache.chats.set(chat.conversation.id, chat);
  }
}

export function purgeCache(): Promise<void> {
  current.close();
  current = new OfflineCache();
  loading = clearStores("account", "chats");
  return loading;
}

export const purgeCachedChat = (id: string): Promise<void> => current.purge(id);
