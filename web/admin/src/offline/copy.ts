/** The installed app's offline cache of one user's chats, in IndexedDB and in memory. */
import { type Account, clear, type KeptChat, rowsOf, transact } from "./database.ts";

const KEPT_MS = 7 * 86_400_000;

export class Copy {
  account: Account | undefined;
  readonly chats = new Map<string, KeptChat>();
  /** Keeps in-flight requests from restoring purged data. */
  #isForgotten = false;
  #deleted = new Set<string>();

  get isTooOld(): boolean {
    return this.account !== undefined && Date.now() - this.account.keptAt > KEPT_MS;
  }

  async keepAccount(account: Account): Promise<void> {
    if (this.#isForgotten) return;
    this.account = account;
    await transact("account", (store) => store.put(account));
  }

  async keep(chats: readonly KeptChat[]): Promise<void> {
    if (this.#isForgotten) return;
    const wanted = chats.filter(({ conversation }) => !this.#deleted.has(conversation.id));
    for (const chat of wanted) this.chats.set(chat.conversation.id, chat);
    await transact("chats", (store) => wanted.map((chat) => store.put(chat)));
  }

  async drop(id: string): Promise<void> {
    this.chats.delete(id);
    await transact("chats", (store) => store.delete(id));
  }

  dropForGood(id: string): Promise<void> {
    this.#deleted.add(id);
    return this.drop(id);
  }

  end(): void {
    this.#isForgotten = true;
    this.account = undefined;
    this.chats.clear();
  }
}

let current = new Copy();
let reading: Promise<void> | undefined;

export const copy = (): Copy => current;

/** Loads the cache, purging it if it has expired or belongs to another user. */
export async function copyOf(userId?: string): Promise<Copy> {
  reading ??= read(current);
  await reading;
  const owner = current.account?.me.id;
  if (current.isTooOld || (owner && userId && owner !== userId)) await forgetCopy();
  return current;
}

async function read(into: Copy): Promise<void> {
  const [[account], chats] = await Promise.all([rowsOf("account"), rowsOf("chats")]);
  if (!account) return chats.length > 0 ? clear("chats") : undefined;
  into.account = account;
  for (const chat of chats) into.chats.set(chat.conversation.id, chat);
}

export function forgetCopy(): Promise<void> {
  current.end();
  current = new Copy();
  reading = clear("account", "chats");
  return reading;
}

export const forgetChat = (id: string): Promise<void> => current.dropForGood(id);
