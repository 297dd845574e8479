/**
 * Persists the open state across pages. In full-screen mode, opening adds a history entry so Back closes the widget.
 */
import { OPEN_KEY } from "../contract.ts";
import { tryOrNull } from "../ports/storage.ts";
import { isFullScreen } from "./viewport.ts";

interface HistoryEntry {
  open: boolean;
  href: string;
  /** The state of the host page's history entry. */
  below: unknown;
}

const currentEntry = (): HistoryEntry | undefined => history.state?.[OPEN_KEY];

/** On phones, only true after a reload, since the widget would cover a new page. */
export function wasOpen(): boolean {
  return !!(isFullScreen() ? currentEntry()?.open : tryOrNull(() => sessionStorage.getItem(OPEN_KEY)));
}

export interface OpenState {
  opened(): void;
  /**
   * Only goes back if the visitor closed it, since that could cancel a page's navigation. Otherwise the entry is
   * reused.
   */
  closed(byVisitor: boolean): void;
}

export function trackOpenState(onBack: () => void): OpenState {
  let entry = currentEntry();
  let pushTimer: ReturnType<typeof setTimeout> | undefined;

  const writeEntry = (open: boolean) => {
    const existing = currentEntry();
    const { state } = history;
    entry = { href: location.href, below: state, ...existing, open };
    // These libraries reload the page on Back unless its entry has no state.
    if (!existing && (state?.turbo || state?.turbolinks || state?.htmx)) {
      history.replaceState(null, "");
    }
    history[existing ? "replaceState" : "pushState"]({ ...state, [OPEN_KEY]: entry }, "");
  };

  window.addEventListener("popstate", () => {
    const previous = entry;
    entry = currentEntry();
    if (!previous || entry) {
      return;
    }

    if (previous.href === location.href) {
      history.replaceState(previous.below, "");
    }
    if (previous.open) {
      onBack();
    }
  });

  return {
    opened() {
      tryOrNull(() => sessionStorage.setItem(OPEN_KEY, "1"));
      // Defer, so an `href="#"` link that opens the widget adds its own entry first.
      if (isFullScreen()) {
        pushTimer = setTimeout(() => tryOrNull(() => writeEntry(true)));
      }
    },
    closed(byVisitor) {
      clearTimeout(pushTimer);
      tryOrNull(() => sessionStorage.removeItem(OPEN_KEY));

      if (!currentEntry()) {
        return;
      }
      writeEntry(false);
      if (byVisitor) {
        history.back();
      }
    },
  };
}
