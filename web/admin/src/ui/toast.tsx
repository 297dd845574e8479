/** Toasts, each with an optional action. The renderer mounts on first use. */
import { lazy, type ReactNode, useEffect, useSyncExternalStore } from "react";
import { LazyBoundary, lazyImport } from "./lazy-import.tsx";

export interface ToastAction {
  label: string;
  run: () => void;
}

interface ToastOptions {
  title: string;
  text?: string;
  action?: ToastAction;
  /** Shown in a row of their own. Choosing one closes the toast. */
  choices?: readonly ToastAction[];
  bad?: boolean;
  timeoutMs?: number;
}

export interface ToastEntry extends ToastOptions {
  id: string;
  timeoutMs: number;
}

interface ToastRenderer {
  show: (toast: ToastEntry) => void;
  close: (id: string) => void;
}

const TIMEOUT_MS = 6_000;
/** Lets the page load first. */
const PRELOAD_DELAY_MS = 2_000;

const load = lazyImport(() => import("./toast-list.tsx"));
const ToastList = lazy(load);

let count = 0;
let queue: ToastEntry[] = [];
let renderer: ToastRenderer | null = null;
let hasToasted = false;
const listeners = new Set<() => void>();

/** Shows a toast and returns a function that dismisses it. */
export function toast(options: ToastOptions): () => void {
  count += 1;
  const entry: ToastEntry = { timeoutMs: TIMEOUT_MS, ...options, id: `toast-${count}` };
  if (renderer) {
    renderer.show(entry);
  } else {
    queue.push(entry);
  }
  hasToasted = true;
  for (const listener of listeners) {
    listener();
  }
  return () => {
    queue = queue.filter((queued) => queued !== entry);
    renderer?.close(entry.id);
  };
}

/** Replaces the save bar after a save. */
export function toastSaved(undo: () => void): void {
  toast({ title: "Saved", action: { label: "Undo", run: undo } });
}

export function toastError(title: string, error: unknown): void {
  toast({ title, ...(error instanceof Error && { text: error.message }), bad: true });
}

export function toastChunkLoadError(): void {
  toast({
    title: "Couldn't load this feature",
    text: "Check your connection and reload the page. Your chat drafts are saved.",
    action: { label: "Reload", run: () => location.reload() },
    bad: true,
  });
}

/** Sends queued and future toasts to `next`. */
export function registerRenderer(next: ToastRenderer): () => void {
  renderer = next;
  for (const queued of queue) {
    next.show(queued);
  }
  queue = [];
  return () => {
    renderer = null;
  };
}

function subscribe(listener: () => void): () => void {
  listeners.add(listener);
  return () => listeners.delete(listener);
}

export function ToastProvider({ children }: { children: ReactNode }) {
  const isNeeded = useSyncExternalStore(subscribe, () => hasToasted);
  useEffect(() => {
    // Preload, since toasts matter most when the server is unreachable.
    const timer = setTimeout(() => void load().catch(() => undefined), PRELOAD_DELAY_MS);
    return () => clearTimeout(timer);
  }, []);

  return (
    <>
      {children}
      {isNeeded && (
        <LazyBoundary>
          <ToastList />
        </LazyBoundary>
      )}
    </>
  );
}
