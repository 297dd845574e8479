/** Toasts, each with an optional action. The renderer mounts on first use. */
import { lazy, type ReactNode, useEffect, useSyncExternalStore } from "react";
import { Late, part } from "./part.tsx";

interface Words {
  title: string;
  text?: string;
  action?: { label: string; run: () => void };
  bad?: boolean;
  timeoutMs?: number;
}

export interface Shown extends Words {
  id: string;
  timeoutMs: number;
}

export interface Drawer {
  show: (toast: Shown) => void;
  close: (id: string) => void;
}

const TIMEOUT_MS = 6_000;
/** Lets the page load first. */
const LOAD_AFTER_MS = 2_000;

const load = part(() => import("./toast-list.tsx"));
const ToastList = lazy(load);

let count = 0;
let waiting: Shown[] = [];
let drawer: Drawer | null = null;
let wanted = false;
const listeners = new Set<() => void>();

/** Shows a toast and returns a function that dismisses it. */
export function toast(words: Words): () => void {
  count += 1;
  const shown: Shown = { timeoutMs: TIMEOUT_MS, ...words, id: `toast-${count}` };
  if (drawer) drawer.show(shown);
  else waiting.push(shown);
  wanted = true;
  for (const listener of listeners) listener();
  return () => {
    waiting = waiting.filter((one) => one !== shown);
    drawer?.close(shown.id);
  };
}

/** Replaces the save bar after a save. */
export function toastSaved(undo: () => void): void {
  toast({ title: "Saved", action: { label: "Undo", run: undo } });
}

export function toastError(title: string, error: unknown): void {
  toast({ title, ...(error instanceof Error && { text: error.message }), bad: true });
}

export function toastMissing(): void {
  toast({
    title: "Couldn't load this feature",
    text: "Check your connection and reload the page. Your chat drafts are saved.",
    action: { label: "Reload", run: () => location.reload() },
    bad: true,
  });
}

/** Sends queued and future toasts to `next`. */
export function listen(next: Drawer): () => void {
  drawer = next;
  for (const one of waiting) next.show(one);
  waiting = [];
  return () => {
    drawer = null;
  };
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

export function Toasts({ children }: { children: ReactNode }) {
  const used = useSyncExternalStore(subscribe, () => wanted);
  useEffect(() => {
    // Preload, since toasts matter most when the server is unreachable.
    const timer = setTimeout(() => void load().catch(() => undefined), LOAD_AFTER_MS);
    return () => clearTimeout(timer);
  }, []);
  return (
    <>
      {children}
      {used && (
        <Late>
          <ToastList />
        </Late>
      )}
    </>
  );
}
