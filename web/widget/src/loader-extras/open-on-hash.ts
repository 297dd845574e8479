/** Opens the widget when the URL ends in `#chat`, unless the page has an element with that ID. */
import type { Launcher } from "../contract.ts";

export function openOnHash(launcher: Launcher): void {
  if (document.readyState === "loading") {
    document.addEventListener("DOMContentLoaded", () => openOnHash(launcher));
  } else if (location.hash === "#chat" && !document.getElementById("chat")) {
    // Remove the hash so reloading or going back doesn't reopen the widget.
    history.replaceState(history.state, "", location.href.replace("#chat", ""));
    launcher.open?.();
  }
}
