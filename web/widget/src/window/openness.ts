/** That the window is open outlasts the page. Where it covers the page it is a step in the history, which "back" undoes. */
import { OPEN_KEY } from "../contract.ts";
import { attempt } from "../ports/memory.ts";
import { isFullScreen } from "./viewport.ts";

interface Step {
  open: boolean;
  href: string;
  /** The state of the page's own entry. */
  below: unknown;
}

const ownStep = (): Step | undefined => history.state?.[OPEN_KEY];

/** On a phone only after a reload: it would hide the next page. */
export function wasOpen(): boolean {
  return !!(isFullScreen() ? ownStep()?.open : attempt(() => sessionStorage.getItem(OPEN_KEY)));
}

export interface Openness {
  opened(): void;
  /** A page that closes the window may be about to go elsewhere, which a step back would cancel. The step is used again. */
  closed(byVisitor: boolean): void;
}

export function keepOpenness(wentBack: () => void): Openness {
  let step = ownStep();
  let stepping: ReturnType<typeof setTimeout> | undefined;
  const mark = (open: boolean) => {
    const own = ownStep();
    const { state } = history;
    step = { href: location.href, below: state, ...own, open };
    // These would load their page anew on return, unless it has no state.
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
      // A link such as `href="#"` that opens the window makes its own step first.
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
