/** Reply and note drafts for each chat, stored in the browser until sent. */
import { useState, useSyncExternalStore } from "react";
import { LocalStore } from "../../app/local-store.ts";
import { useMe } from "../../app/session.ts";
import { newId } from "../../live/browser-ports.ts";

export type DraftKind = "reply" | "note";

export interface Draft {
  text: string;
  /** Idempotency key, regenerated whenever the text changes. */
  id: string;
  writtenAt: number;
}

const DRAFTS_MAX = 200;
const EMPTY_DRAFT: Draft = { text: "", id: "", writtenAt: 0 };

class DraftStore {
  #storage: LocalStore<Draft>;
  #drafts: Map<string, Draft>;
  #listeners = new Set<() => void>();

  constructor(userId: string) {
    this.#storage = new LocalStore(`deskbell:draft:${userId}:`, (value) => (isDraft(value) ? value : null));
    const latest = [...this.#storage.all()].sort(([, one], [, next]) => next.writtenAt - one.writtenAt);
    for (const [name] of latest.splice(DRAFTS_MAX)) {
      this.#storage.remove(name);
    }
    this.#drafts = new Map(latest);
    this.#storage.subscribe((name, draft) => this.#update(name, draft));
  }

  subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  };

  get(name: string): Draft {
    return this.#drafts.get(name) ?? EMPTY_DRAFT;
  }

  write(name: string, text: string): void {
    const draft = text ? { text, id: newId(), writtenAt: Date.now() } : null;
    if (draft) {
      this.#storage.set(name, draft);
    } else {
      this.#storage.remove(name);
    }
    this.#update(name, draft);
  }

  #update(name: string, draft: Draft | null): void {
    if (draft) {
      this.#drafts.set(name, draft);
    } else {
      this.#drafts.delete(name);
    }
    for (const listener of this.#listeners) {
      listener();
    }
  }
}

export const draftStores = new Map<string, DraftStore>();

function useStore(): DraftStore {
  const { id } = useMe();
  const store = draftStores.get(id) ?? new DraftStore(id);
  draftStores.set(id, store);
  return store;
}

interface DraftHandle {
  draft: Draft;
  write: (text: string) => void;
  /** Removes the saved text from the start of the draft, and keeps anything typed since. */
  removeSaved: (saved: Draft) => void;
}

export function useDraft(conversationId: string, kind: DraftKind): DraftHandle {
  const store = useStore();
  const name = `${kind}:${conversationId}`;
  const draft = useSyncExternalStore(store.subscribe, () => store.get(name));
  return {
    draft,
    write: (text) => store.write(name, text),
    removeSaved: (saved) => {
      const { text } = store.get(name);
      if (text.startsWith(saved.text)) {
        store.write(name, text.slice(saved.text.length));
      }
    },
  };
}

const lastKindByChat = new Map<string, DraftKind>();

/** The composer mode. An unfinished note reopens in note mode so the rest of it isn't sent to the customer. */
export function useDraftKind(conversationId: string): [DraftKind, (kind: DraftKind) => void] {
  const note = useDraft(conversationId, "note").draft;
  const [kind, setKind] = useState(
    note.text.trim() ? (lastKindByChat.get(conversationId) ?? "note") : "reply",
  );
  const choose = (next: DraftKind) => {
    lastKindByChat.set(conversationId, next);
    setKind(next);
  };
  return [kind, choose];
}

export function useHasDraft(conversationId: string): boolean {
  const store = useStore();
  return useSyncExternalStore(store.subscribe, () =>
    Boolean(store.get(`reply:${conversationId}`).text.trim()),
  );
}

function isDraft(value: unknown): value is Draft {
  const { text, id, writtenAt } = (value ?? {}) as Record<string, unknown>;
  return typeof text === "string" && typeof id === "string" && typeof writtenAt === "number";
}
