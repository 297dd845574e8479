/**
 * Persists the open state across pages. In full-screen mode, opening adds a history entry so Back closes the widget.
 */
import { OPEN_KEY } from "../contract.ts";
import { attempt } from "../ports/memory.ts";
import { isFullScreen } from "./viewport.ts";

interface Step {
  open: boolean;
  href: string;
  /** The state of the host page's history entry. */
  below: unknown;
}

const ownStep = (): Step | undefined => history.state?.[OPEN_KEY];

/** On phones, only true after a reload, since the widget would cover a new page. */
export function wasOpen(): boolean {
  return !!(isFullScreen() ? ownStep()?.open : attempt(() => sessionStorage.getItem(OPEN_KEY)));
}

export interface Openness {
  opened(): void;
  /**
   * Only goes back if the visitor closed it, since that could cancel a page's navigation. Otherwise the entry is
   * reused.
   */
  closed(byVisitor: boolean): void;
}

export function keepOpenness(wentBack: () => void): Openness {
  let step = ownStep();
  let stepping: ReturnType<typeof setTimeout> | undefined;
  const mark = (open: boolean) => {
    const own = ownStep();
    const { state } = history;
    step = { href: location.href, below: state, ...own, open };
    // These libraries reload the page on Back unless its entry has no state.
    if (!own && (state?.turbo || state?.turbolinks || state?.htmx)) history.replaceState(null, "");
    history[own ? "replaceState" : "pushState"]({ ...state, [OPEN_KEY]: step }, "");
  };
  window.addEventListener("popstate", () => {
    const left = step;
    step = ownStep();
    if (!left || step) return;
    if (left.href === location.href) history.replaceState(left.below, "");
    if (left.open) wentBack();
  });
  return {
    opened() {
      attempt(() => sessionStorage.setItem(OPEN_KEY, "1"));
      // Defer, so an `href="#"` link that opens the widget adds its own entry first.
      if (isFullScreen()) stepping = setTimeout(() => attempt(() => mark(true)));
    },
    closed(byVisitor) {
      clearTimeout(stepping);
      attempt(() => sessionStorage.removeItem(OPEN_KEY));
      if (!ownStep()) return;
      mark(false);
      if (byVisitor) history.back();
    },
  };
}
