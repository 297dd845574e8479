/** Decides which requests the service worker serves from its cache. */

type FetchStrategy = "page" | "file" | "network";

/** Never cached or served the app shell: the API and SMS link pages. */
const SERVER_PATHS = [
  "/api",
  "/r",
  "/healthz",
  "/readyz",
  "/statusz",
  "/metrics",
  "/openapi.json",
  "/docs",
  "/manual",
];

export function strategyFor(
  request: { method: string; mode: string; url: string },
  origin: string,
  shell: ReadonlySet<string>,
): FetchStrategy {
  const url = new URL(request.url);
  if (request.method !== "GET" || url.origin !== origin) {
    return "network";
  }
  if (SERVER_PATHS.some((path) => url.pathname === path || url.pathname.startsWith(`${path}/`))) {
    return "network";
  }
  if (request.mode === "navigate") {
    return "page";
  }
  return url.search === "" && shell.has(url.pathname) ? "file" : "network";
}
