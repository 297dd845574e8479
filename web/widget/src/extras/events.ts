/** Emits widget events to the host page's listeners. */
import { type EventName, type Launcher, STORED } from "../contract.ts";

/** Stores the conversation and reply IDs already emitted by any tab. */
const TOLD = `${STORED}told`;
/** Long enough for a storage write to reach other tabs. */
const LOCKED_MS = 2_000;

export function tell({ listeners }: Launcher, event: EventName, count?: number): void {
  for (const listening of listeners ?? []) {
    if (listening[0] !== event) continue;
    // Use a separate microtask, so a listener that throws is logged and doesn't block the others.
    void Promise.resolve().then(() => listening[1](count as number));
  }
}

/** Emits once per browser, across all tabs and reloads. */
export function tellOnce(launcher: Launcher, event: EventName, id: string): void {
  if (!isHeard(launcher, event)) return;
  const tellIfNew = () => isNew(id) && tell(launcher, event);
  // Web Locks require HTTPS.
  if (!navigator.locks) return void tellIfNew();
  navigator.locks
    .request(STORED + id, { ifAvailable: true }, async (lock) => {
      if (!lock) return;
      tellIfNew();
      await new Promise((resolve) => setTimeout(resolve, LOCKED_MS));
    })
    .catch(tellIfNew);
}

export function isHeard({ listeners }: Launcher, event: EventName): boolean {
  for (const listening of listeners ?? []) if (listening[0] === event) return true;
  return false;
}

function isNew(id: string): boolean {
  try {
    const told = localStorage.getItem(TOLD) ?? "";
    if (told.includes(id)) return false;
    localStorage.setItem(TOLD, `${told} ${id}`);
  } catch {
    // Without storage, no other tab shares this conversation.
  }
  return true;
}
