/** Hides the button on configured pages. The loader keeps it hidden until this check runs. */
import type { Launcher } from "../contract.ts";

/** An entry matches its path and all subpaths, except "/", which matches only the home page. */
export function isAmong(entries: string[], path: string): boolean {
  const readable = decoded(path).toLowerCase();
  for (const entry of entries) {
    const pattern = entry.replace(/[^\w*]/g, "\\$&").replace(/\*+/g, ".*");
    const page = new RegExp(`^${pattern}${entry === "/" ? "$" : "(/|$)"}`, "i");
    // Entries may have been saved percent-encoded.
    if (page.test(readable) || page.test(path)) return true;
  }
  return false;
}

/** Leaves invalid UTF-8 escapes unchanged. */
function decoded(path: string): string {
  return path.replace(/(%[\da-f]{2})+/gi, (escapes) => {
    try {
      return decodeURIComponent(escapes);
    } catch {
      return escapes;
    }
  });
}

export function keepOff({ frame }: Launcher, entries: string[]): void {
  const button = frame.querySelector("button") as HTMLElement;
  let path: string | undefined;
  const look = () => {
    if (path === location.pathname) return;
    path = location.pathname;
    button.style.display = isAmong(entries, path) ? "none" : "";
  };
  (window as { navigation?: EventTarget }).navigation?.addEventListener("currententrychange", look);
  // Older browsers have no event for `pushState`, so detect route changes from DOM mutations.
  new MutationObserver(look).observe(document, { subtree: true, childList: true });
  window.addEventListener("popstate", look);
  look();
}
