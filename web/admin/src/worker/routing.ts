/** What the service worker answers from its cache, and what it leaves to the network. */

export type Answer = "page" | "file" | "network";

/** Addresses that are never the panel's page, and never kept: the API, and the links in texts. */
const SERVERS = ["/api", "/r", "/healthz", "/readyz", "/metrics", "/openapi.json", "/docs"];

export function answerFor(
  request: { method: string; mode: string; url: string },
  origin: string,
  shell: ReadonlySet<string>,
): Answer {
  const url = new URL(request.url);
  if (request.method !== "GET" || url.origin !== origin) return "network";
  if (SERVERS.some((path) => url.pathname === path || url.pathname.startsWith(`${path}/`))) return "network";
  if (request.mode === "navigate") return "page";
  return url.search === "" && shell.has(url.pathname) ? "file" : "network";
}
