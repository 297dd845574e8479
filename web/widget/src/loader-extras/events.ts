/** Emits widget events to the host page's listeners. */
import { type EventName, type Launcher, STORAGE_PREFIX } from "../contract.ts";

/** Stores the conversation and reply IDs already emitted by any tab. */
const EMITTED_KEY = `${STORAGE_PREFIX}told`;
/** Long enough for a storage write to reach other tabs. */
const LOCK_HOLD_MS = 2_000;

export function emit({ listeners }: Launcher, event: EventName, count?: number): void {
  for (const subscription of listeners ?? []) {
    if (subscription[0] !== event) {
      continue;
    }
    // Use a separate microtask, so a listener that throws is logged and doesn't block the others.
    void Promise.resolve().then(() => subscription[1](count as number));
  }
}

/** Emits once per browser, across all tabs and reloads. */
export function emitOnce(launcher: Launcher, event: EventName, id: string): void {
  if (!hasListener(launcher, event)) {
    return;
  }

  const emitIfNew = () => markIfNew(id) && emit(launcher, event);
  // Web Locks require HTTPS.
  if (!navigator.locks) {
    return void emitIfNew();
  }

  navigator.locks
    .request(STORAGE_PREFIX + id, { ifAvailable: true }, async (lock) => {
      if (!lock) {
        return;
      }
      emitIfNew();
      await new Promise((resolve) => setTimeout(resolve, LOCK_HOLD_MS));
    })
    .catch(emitIfNew);
}

export function hasListener({ listeners }: Launcher, event: EventName): boolean {
  for (const subscription of listeners ?? []) {
    if (subscription[0] === event) {
      return true;
    }
  }
  return false;
}

function markIfNew(id: string): boolean {
  try {
    const emitted = localStorage.getItem(EMITTED_KEY) ?? "";
    if (emitted.includes(id)) {
      return false;
    }
    localStorage.setItem(EMITTED_KEY, `${emitted} ${id}`);
  } catch {
    // Without storage, no other tab shares this conversation.
  }
  return true;
}
