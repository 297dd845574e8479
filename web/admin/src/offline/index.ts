/** The offline module's public API. */
import type { LiveEngine } from "@deskbell/core/live/engine.ts";
import { loadCache } from "./cache.ts";
import { startCacheFallback } from "./cache-fallback.ts";
import { startCacheRefresh } from "./cache-refresh.ts";
import { isInstalled } from "./lazy.ts";
import { syncOutboxToWorker, watchReplyConflicts } from "./queued-replies.ts";

export { sendQueuedReply } from "@deskbell/core/live/send-queued-reply.ts";
export { purgeCache, purgeCachedChat } from "./cache.ts";
export { restoreOfflineSession } from "./cache-fallback.ts";
export { hasUnsent, logOut } from "./log-out.ts";
export { recordChatUpdate } from "./write-through.ts";

/** Runs for the logged-in user until `signal` aborts. */
export async function startOfflineSupport(
  engine: LiveEngine,
  userId: string,
  openChat: (chat: string) => void,
  signal: AbortSignal,
): Promise<void> {
  await loadCache(userId);
  if (signal.aborted) {
    return;
  }

  const cleanups = [syncOutboxToWorker(engine, userId), watchReplyConflicts(engine, openChat)];
  if (isInstalled()) {
    cleanups.push(startCacheFallback(engine), startCacheRefresh(engine, userId));
  }
  for (const cleanup of cleanups) {
    signal.addEventListener("abort", cleanup);
  }
}
