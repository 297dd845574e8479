/** Hides the button on configured pages. The loader keeps it hidden until this check runs. */
import type { Launcher } from "../contract.ts";

/** An entry matches its path and all subpaths, except "/", which matches only the home page. */
export function matchesPath(entries: string[], path: string): boolean {
  const normalized = decodePath(path).toLowerCase();
  for (const entry of entries) {
    const pattern = entry.replace(/[^\w*]/g, "\\$&").replace(/\*+/g, ".*");
    const regex = new RegExp(`^${pattern}${entry === "/" ? "$" : "(/|$)"}`, "i");
    // Entries may have been saved percent-encoded.
    if (regex.test(normalized) || regex.test(path)) {
      return true;
    }
  }
  return false;
}

/** Leaves invalid UTF-8 escapes unchanged. */
function decodePath(path: string): string {
  return path.replace(/(%[\da-f]{2})+/gi, (escapes) => {
    try {
      return decodeURIComponent(escapes);
    } catch {
      return escapes;
    }
  });
}

export function hideButtonOnPaths({ frame }: Launcher, entries: string[]): void {
  const button = frame.querySelector("button") as HTMLElement;
  let path: string | undefined;
  const update = () => {
    if (path === location.pathname) {
      return;
    }
    path = location.pathname;
    button.style.display = matchesPath(entries, path) ? "none" : "";
  };
  (window as { navigation?: EventTarget }).navigation?.addEventListener("currententrychange", update);
  // Older browsers have no event for `pushState`, so detect route changes from DOM mutations.
  new MutationObserver(update).observe(document, { subtree: true, childList: true });
  window.addEventListener("popstate", update);
  update();
}
