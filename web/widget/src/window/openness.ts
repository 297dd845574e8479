/** That the window is open outlasts the page. Where it covers the page it is a step in the history, which "back" undoes. */
import { OPEN_KEY } from "../contract.ts";
import { attempt } from "../ports/memory.ts";
import { isFullScreen } from "./viewport.ts";

const isOwnStep = () => !!history.state?.[OPEN_KEY];

/** On a phone only after a reload: it would hide the next page. */
export function wasOpen(): boolean {
  return isFullScreen() ? isOwnStep() : !!attempt(() => sessionStorage.getItem(OPEN_KEY));
}

export interface Openness {
  opened(): void;
  /** A page that closes the window may be about to go elsewhere, which a step back would cancel. */
  closed(byVisitor: boolean): void;
}

export function keepOpenness(wentBack: () => void): Openness {
  let hasStep = false;
  window.addEventListener("popstate", () => hasStep && !isOwnStep() && wentBack());
  return {
    opened() {
      attempt(() => sessionStorage.setItem(OPEN_KEY, "1"));
      hasStep = isFullScreen();
      // Routers keep their own facts in the state.
      if (hasStep && !isOwnStep())
        attempt(() => history.pushState({ ...history.state, [OPEN_KEY]: true }, ""));
    },
    closed(byVisitor) {
      attempt(() => sessionStorage.removeItem(OPEN_KEY));
      if (!isOwnStep()) return;
      history.replaceState({ ...history.state, [OPEN_KEY]: false }, "");
      if (byVisitor) history.back();
    },
  };
}
