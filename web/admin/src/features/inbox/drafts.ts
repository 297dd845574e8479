/** Reply and note drafts for each chat, stored in the browser until sent. */
import { useState, useSyncExternalStore } from "react";
import { Kept } from "../../app/kept.ts";
import { useMe } from "../../app/session.ts";
import { newId } from "../../live/ports.ts";

export type Kind = "reply" | "note";

export interface Draft {
  text: string;
  /** Idempotency key, regenerated whenever the text changes. */
  id: string;
  writtenAt: number;
}

const KEPT_MAX = 200;
const NOTHING: Draft = { text: "", id: "", writtenAt: 0 };

class DraftStore {
  #kept: Kept<Draft>;
  #drafts: Map<string, Draft>;
  #listeners = new Set<() => void>();

  constructor(userId: string) {
    this.#kept = new Kept(`deskbell:draft:${userId}:`, (value) => (isDraft(value) ? value : null));
    const latest = [...this.#kept.all()].sort(([, one], [, next]) => next.writtenAt - one.writtenAt);
    for (const [name] of latest.splice(KEPT_MAX)) this.#kept.drop(name);
    this.#drafts = new Map(latest);
    this.#kept.follow((name, draft) => this.#show(name, draft));
  }

  subscribe = (listener: () => void): (() => void) => {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  };

  of(name: string): Draft {
    return this.#drafts.get(name) ?? NOTHING;
  }

  write(name: string, text: string): void {
    const draft = text ? { text, id: newId(), writtenAt: Date.now() } : null;
    if (draft) this.#kept.keep(name, draft);
    else this.#kept.drop(name);
    this.#show(name, draft);
  }

  #show(name: string, draft: Draft | null): void {
    if (draft) this.#drafts.set(name, draft);
    else this.#drafts.delete(name);
    for (const listener of this.#listeners) listener();
  }
}

export const draftStores = new Map<string, DraftStore>();

function useStore(): DraftStore {
  const { id } = useMe();
  const store = draftStores.get(id) ?? new DraftStore(id);
  draftStores.set(id, store);
  return store;
}

interface Writing {
  draft: Draft;
  write: (text: string) => void;
  /** Clears the draft unless it has been edited since. */
  done: (draft: Draft) => void;
}

export function useDraft(conversationId: string, kind: Kind): Writing {
  const store = useStore();
  const name = `${kind}:${conversationId}`;
  const draft = useSyncExternalStore(store.subscribe, () => store.of(name));
  return {
    draft,
    write: (text) => store.write(name, text),
    done: ({ id }) => {
      if (store.of(name).id === id) store.write(name, "");
    },
  };
}

const leftAs = new Map<string, Kind>();

/** The composer mode. An unfinished note reopens in note mode so the rest of it isn't sent to the customer. */
export function useKind(conversationId: string): [Kind, (kind: Kind) => void] {
  const note = useDraft(conversationId, "note").draft;
  const [kind, setKind] = useState(note.text.trim() ? (leftAs.get(conversationId) ?? "note") : "reply");
  const choose = (next: Kind) => {
    leftAs.set(conversationId, next);
    setKind(next);
  };
  return [kind, choose];
}

export function useHasDraft(conversationId: string): boolean {
  const store = useStore();
  return useSyncExternalStore(store.subscribe, () =>
    Boolean(store.of(`reply:${conversationId}`).text.trim()),
  );
}

function isDraft(value: unknown): value is Draft {
  const { text, id, writtenAt } = (value ?? {}) as Record<string, unknown>;
  return typeof text === "string" && typeof id === "string" && typeof writtenAt === "number";
}
