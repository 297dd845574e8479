/** Handles queued replies after the user leaves the chat or closes the page. */
import type { Engine } from "../live/engine.ts";
import { toast } from "../ui/toast.tsx";
import { SYNC_TAG, transact, type Unsent } from "./database.ts";
import { toldOf } from "./words.ts";

const SHOWN_MS = 12_000;

/** Mirrors the outbox to IndexedDB for the service worker. Returns an unsubscribe function. */
export function handOverAnswers(engine: Engine, userId: string): () => void {
  let known: unknown;
  const handOver = async () => {
    known = engine.state.outbox;
    await transact("answers", (store) => replace(store, userId, () => sendable(engine, userId)));
    if (engine.state.outbox.length > 0) await askForSync().catch(() => undefined);
  };
  const unfollow = engine.subscribe(() => known !== engine.state.outbox && void handOver());
  // The worker doesn't send while a page is visible, so sync again when that changes.
  document.addEventListener("visibilitychange", handOver);
  void handOver();
  return () => {
    unfollow();
    document.removeEventListener("visibilitychange", handOver);
  };
}

/** Reads from storage, because logout clears it first. */
function sendable(engine: Engine, userId: string): Unsent[] {
  const refused = engine.state.outbox.filter(({ phase }) => phase === "refused");
  return [...engine.ports.memory.all().values()]
    .filter(({ clientId }) => !refused.some((one) => one.clientId === clientId))
    .map((answer) => ({ ...answer, userId }));
}

function replace(store: IDBObjectStore, userId: string, answers: () => Unsent[]): void {
  const reading: IDBRequest<Unsent[]> = store.getAll();
  reading.onsuccess = () => {
    for (const old of reading.result) if (old.userId === userId) store.delete(old.clientId);
    for (const answer of answers()) store.put(answer);
  };
}

/** Chromium only. */
async function askForSync(): Promise<void> {
  const registration = await navigator.serviceWorker.getRegistration();
  await (registration as { sync?: { register(tag: string): Promise<void> } }).sync?.register(SYNC_TAG);
}

/** Shows one toast per conflict in an off-screen chat. Otherwise, the author would assume the reply was sent. */
export function pointToQuestions(engine: Engine, open: (chat: string) => void): () => void {
  const told = new Set<string>();
  let shown: { count: number; takeAway: () => void } | undefined;
  const look = () => {
    const { outbox, lookingAt } = engine.state;
    const asked = outbox.filter(({ meanwhile, conversationId }) => meanwhile && conversationId !== lookingAt);
    const news = asked.find(({ clientId }) => !told.has(clientId));
    for (const { clientId, meanwhile } of outbox) meanwhile ? told.add(clientId) : told.delete(clientId);
    if (news || asked.length !== shown?.count) {
      shown?.takeAway();
      shown = undefined;
    }
    if (!news?.meanwhile) return;
    const chat = news.conversationId;
    const takeAway = toast({
      title: toldOf(news.meanwhile, news.to),
      text:
        asked.length > 1
          ? `${asked.length} chats have unsent replies to review.`
          : "Your reply hasn't been sent.",
      action: { label: "Review", run: () => open(chat) },
      timeoutMs: SHOWN_MS,
    });
    shown = { count: asked.length, takeAway };
  };
  const unfollow = engine.subscribe(look);
  return () => {
    unfollow();
    shown?.takeAway();
  };
}
