/**
 * The service worker: caches the app shell for fast and offline startup, and shows push notifications. Never caches
 * user data or intercepts the API or SMS link pages.
 */
import { SYNC_TAG } from "../offline/database.ts";
import { sendQueuedReplies } from "./background-sync.ts";
import { strategyFor } from "./fetch-strategy.ts";
import { handleNotificationClick } from "./notification-click.ts";
import { handlePush, resubscribe } from "./push-handlers.ts";

/** Filled in by the build. */
declare const SHELL_FILES: readonly string[];
declare const PAGE_SHA256: string;

const worker = globalThis as unknown as ServiceWorkerGlobalScope;
const PAGE = "/index.html";
/** A second copy, kept only while the server returns the same page. */
const CURRENT_PAGE = `${PAGE}?current`;
const PREFIX = "deskbell-shell-";
const CACHE = `${PREFIX}${PAGE_SHA256.slice(0, 16)}`;
const SHELL: ReadonlySet<string> = new Set(SHELL_FILES);
/** How long to wait for the network before serving the cached page. */
const PAGE_TIMEOUT_MS = 1_500;

worker.addEventListener("install", (event) => event.waitUntil(cacheShell()));
// Claim open pages, so the one that installed the worker can also load chunks offline.
worker.addEventListener("activate", (event) =>
  event.waitUntil(deleteOldCaches().then(() => worker.clients.claim())),
);
worker.addEventListener("message", ({ data }) => {
  if (data === "activate") {
    void worker.skipWaiting();
  }
});
worker.addEventListener("push", (event) => event.waitUntil(handlePush(event)));
worker.addEventListener("pushsubscriptionchange", (event) => event.waitUntil(resubscribe()));
worker.addEventListener("notificationclick", (event) => event.waitUntil(handleNotificationClick(event)));
worker.addEventListener("sync", (event) => {
  const sync = event as ExtendableEvent & { tag: string };
  if (sync.tag === SYNC_TAG) {
    sync.waitUntil(sendQueuedReplies());
  }
});
worker.addEventListener("fetch", (event) => {
  const strategy = strategyFor(event.request, worker.location.origin, SHELL);
  if (strategy === "page") {
    event.respondWith(servePage(event));
  }
  if (strategy === "file") {
    event.respondWith(serveFile(event.request));
  }
});

async function cacheShell(): Promise<void> {
  await cachePage();
  await (await caches.open(CACHE)).addAll(SHELL_FILES.filter((path) => path !== PAGE));
}

/** Fails if the page is from another release, as it can be during a rollout. */
async function cachePage(): Promise<void> {
  const response = await fetch(PAGE, { cache: "no-cache" });
  const hash = await crypto.subtle.digest("SHA-256", await response.clone().arrayBuffer());
  if (!response.ok || toHex(hash) !== PAGE_SHA256) {
    throw new Error("the server is running a different release");
  }
  const cache = await caches.open(CACHE);
  await Promise.all([cache.put(PAGE, response.clone()), cache.put(CURRENT_PAGE, response)]);
}

async function deleteOldCaches(): Promise<void> {
  const names = await caches.keys();
  await Promise.all(
    names.filter((name) => name.startsWith(PREFIX) && name !== CACHE).map((name) => caches.delete(name)),
  );
}

/**
 * Serves the cached page and refreshes it, because its Content Security Policy depends on the server's settings. If
 * that fails, the next visit asks the server first, and so gets a new release or a proxy's login page.
 */
async function servePage(event: FetchEvent): Promise<Response> {
  const cache = await caches.open(CACHE);
  const current = await cache.match(CURRENT_PAGE);
  event.waitUntil(cachePage().catch(() => cache.delete(CURRENT_PAGE)));
  if (current) {
    return current;
  }
  const fresh = fetch(event.request);
  const timeout = new Promise<undefined>((resolve) => setTimeout(resolve, PAGE_TIMEOUT_MS));
  const first = await Promise.race([fresh.catch(() => undefined), timeout]);
  if (first && first.status < 500) {
    return first;
  }
  return (await cache.match(PAGE)) ?? first ?? fresh;
}

async function serveFile(request: Request): Promise<Response> {
  return (await caches.match(request, { cacheName: CACHE })) ?? fetch(request);
}

function toHex(bytes: ArrayBuffer): string {
  return Array.from(new Uint8Array(bytes), (byte) => byte.toString(16).padStart(2, "0")).join("");
}
