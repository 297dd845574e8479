/** Keeps the business's hours and settings current while the widget is open. */
import type { Engine } from "../chat/engine.ts";

const TTL_MS = 60_000;
const RETRY_MS = 1_000;

/** Returns a function that refetches them if they're stale. */
export function createInfoRefresher(engine: Engine, isOpen: () => boolean): () => void {
  let requestedAt = 0;

  const refresh = () => {
    const isFresh = Date.now() - requestedAt < (engine.state.info ? TTL_MS : RETRY_MS);
    if (isFresh) {
      return;
    }
    requestedAt = Date.now();
    void engine.loadInfo();
  };

  // A live connection reports closing time by itself. Without one, the widget has to ask.
  const poll = () => {
    if (isOpen() && !document.hidden && engine.state.connection !== "live") {
      refresh();
    }
  };

  document.addEventListener("visibilitychange", poll);
  setInterval(poll, TTL_MS / 4);
  return refresh;
}
