/** Handles queued replies after the user leaves the chat or closes the page. */
import type { LiveEngine } from "@deskbell/core/live/engine.ts";
import { describeReplyConflict } from "@deskbell/core/live/strings.ts";
import { toast } from "../ui/toast.tsx";
import { SYNC_TAG, transact, type UnsentReply } from "./database.ts";

const TOAST_TIMEOUT_MS = 12_000;

/** Mirrors the outbox to IndexedDB for the service worker. Returns an unsubscribe function. */
export function syncOutboxToWorker(engine: LiveEngine, userId: string): () => void {
  let lastOutbox: unknown;
  const syncOutbox = async () => {
    lastOutbox = engine.state.outbox;
    await transact("answers", (store) =>
      replaceReplies(store, userId, () => sendableReplies(engine, userId)),
    );
    if (engine.state.outbox.length > 0) {
      await registerBackgroundSync().catch(() => undefined);
    }
  };

  const unsubscribe = engine.subscribe(() => lastOutbox !== engine.state.outbox && void syncOutbox());
  // The worker doesn't send while a page is visible, so sync again when that changes.
  document.addEventListener("visibilitychange", syncOutbox);
  void syncOutbox();

  return () => {
    unsubscribe();
    document.removeEventListener("visibilitychange", syncOutbox);
  };
}

/** Reads from storage, because logout clears it first. */
function sendableReplies(engine: LiveEngine, userId: string): UnsentReply[] {
  const rejected = engine.state.outbox.filter(({ phase }) => phase === "refused");
  return [...engine.ports.storage.all().values()]
    .filter(({ clientId }) => !rejected.some((entry) => entry.clientId === clientId))
    .map((reply) => ({ ...reply, userId }));
}

function replaceReplies(store: IDBObjectStore, userId: string, getReplies: () => UnsentReply[]): void {
  const request: IDBRequest<UnsentReply[]> = store.getAll();
  request.onsuccess = () => {
    for (const old of request.result) {
      if (old.userId === userId) {
        store.delete(old.clientId);
      }
    }
    for (const reply of getReplies()) {
      store.put(reply);
    }
  };
}

/** Chromium only. */
async function registerBackgroundSync(): Promise<void> {
  const registration = await navigator.serviceWorker.getRegistration();
  await (registration as { sync?: { register(tag: string): Promise<void> } }).sync?.register(SYNC_TAG);
}

/** Shows one toast per conflict in an off-screen chat. Otherwise, the author would assume the reply was sent. */
export function watchReplyConflicts(engine: LiveEngine, open: (chat: string) => void): () => void {
  const notified = new Set<string>();
  let activeToast: { count: number; dismiss: () => void } | undefined;

  const check = () => {
    const { outbox, activeChatId } = engine.state;
    const conflicts = outbox.filter(
      ({ meanwhile, conversationId }) => meanwhile && conversationId !== activeChatId,
    );
    const newConflict = conflicts.find(({ clientId }) => !notified.has(clientId));
    for (const { clientId, meanwhile } of outbox) {
      if (meanwhile) {
        notified.add(clientId);
      } else {
        notified.delete(clientId);
      }
    }

    if (newConflict || conflicts.length !== activeToast?.count) {
      activeToast?.dismiss();
      activeToast = undefined;
    }

    if (!newConflict?.meanwhile) {
      return;
    }
    const chat = newConflict.conversationId;
    const dismiss = toast({
      title: describeReplyConflict(newConflict.meanwhile, newConflict.to),
      text:
        conflicts.length > 1
          ? `${conflicts.length} chats have unsent replies to review.`
          : "Your reply hasn't been sent.",
      action: { label: "Review", run: () => open(chat) },
      timeoutMs: TOAST_TIMEOUT_MS,
    });
    activeToast = { count: conflicts.length, dismiss };
  };

  const unsubscribe = engine.subscribe(check);
  return () => {
    unsubscribe();
    activeToast?.dismiss();
  };
}
