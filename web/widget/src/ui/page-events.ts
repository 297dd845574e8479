/** Follows the page as it sleeps, wakes, returns from the back/forward cache, and hears from other tabs. */
import type { Engine } from "../chat/engine.ts";
import { IDENTITY_KEY, type Launcher, VISITOR_KEY } from "../contract.ts";
import { onWake } from "../ports/wake-detection.ts";
import type { Panel } from "./panel.ts";
import type { VisitorSession } from "./visitor-session.ts";

export function followPage(launcher: Launcher, engine: Engine, session: VisitorSession, panel: Panel): void {
  window.addEventListener("storage", ({ key, newValue }) => {
    if (key === IDENTITY_KEY && !engine.state.identity) {
      session.syncFromStorage();
    }

    const wasReset = !newValue && (!key || key === VISITOR_KEY);
    if (wasReset) {
      // The host page must identify the visitor again.
      launcher.options.visitor = {};
      session.forget();
    }
  });

  // An open socket keeps the page out of the back/forward cache.
  window.addEventListener("pagehide", () => engine.dispatch({ type: "paused" }));
  window.addEventListener("pageshow", ({ persisted }) => {
    if (!persisted) {
      return;
    }
    session.reload();
    if (!launcher.host.hidden) {
      engine.dispatch({ type: "resumed" });
    }
    engine.dispatch({ type: "woke" });
    panel.restore();
  });

  onWake(() => engine.dispatch({ type: "woke" }));
}
