/**
 * The service worker: caches the app shell for fast and offline startup, and shows push notifications. Never caches
 * user data or intercepts the API or SMS link pages.
 */
import { SYNC_TAG } from "../offline/database.ts";
import { sendAll } from "./answers.ts";
import { clicked } from "./clicked.ts";
import { pushed, resubscribe } from "./pushed.ts";
import { answerFor } from "./routing.ts";

/** Filled in by the build. */
declare const SHELL_FILES: readonly string[];
declare const PAGE_SHA256: string;

const worker = globalThis as unknown as ServiceWorkerGlobalScope;
const PAGE = "/index.html";
const PREFIX = "deskbell-shell-";
const CACHE = `${PREFIX}${PAGE_SHA256.slice(0, 16)}`;
const SHELL: ReadonlySet<string> = new Set(SHELL_FILES);
/** How long to wait for the network before serving the cached page. */
const PAGE_PATIENCE_MS = 1_500;

worker.addEventListener("install", (event) => event.waitUntil(keepShell()));
// Claim open pages, so the one that installed the worker can also load chunks offline.
worker.addEventListener("activate", (event) =>
  event.waitUntil(dropOthers().then(() => worker.clients.claim())),
);
worker.addEventListener("message", ({ data }) => {
  if (data === "activate") void worker.skipWaiting();
});
worker.addEventListener("push", (event) => event.waitUntil(pushed(event)));
worker.addEventListener("pushsubscriptionchange", (event) => event.waitUntil(resubscribe()));
worker.addEventListener("notificationclick", (event) => event.waitUntil(clicked(event)));
worker.addEventListener("sync", (event) => {
  const sync = event as ExtendableEvent & { tag: string };
  if (sync.tag === SYNC_TAG) sync.waitUntil(sendAll());
});
worker.addEventListener("fetch", (event) => {
  const answer = answerFor(event.request, worker.location.origin, SHELL);
  if (answer === "page") event.respondWith(page(event.request));
  if (answer === "file") event.respondWith(file(event.request));
});

/** During a rollout, an old server may return its own page. If so, cache nothing. */
async function keepShell(): Promise<void> {
  const cache = await caches.open(CACHE);
  const answer = await fetch(PAGE, { cache: "no-cache" });
  const hash = await crypto.subtle.digest("SHA-256", await answer.clone().arrayBuffer());
  if (!answer.ok || hex(hash) !== PAGE_SHA256) throw new Error("the server is running a different release");
  await cache.put(PAGE, answer);
  await cache.addAll(SHELL_FILES.filter((path) => path !== PAGE));
}

async function dropOthers(): Promise<void> {
  const names = await caches.keys();
  await Promise.all(
    names.filter((name) => name.startsWith(PREFIX) && name !== CACHE).map((name) => caches.delete(name)),
  );
}

/** Network first, so online users get the latest release. */
async function page(request: Request): Promise<Response> {
  const kept = caches.match(PAGE, { cacheName: CACHE });
  const fresh = fetch(request);
  const patience = new Promise<undefined>((resolve) => setTimeout(resolve, PAGE_PATIENCE_MS));
  const first = await Promise.race([fresh.catch(() => undefined), patience]);
  if (first && first.status < 500) return first;
  return (await kept) ?? first ?? fresh;
}

async function file(request: Request): Promise<Response> {
  return (await caches.match(request, { cacheName: CACHE })) ?? fetch(request);
}

function hex(bytes: ArrayBuffer): string {
  return Array.from(new Uint8Array(bytes), (byte) => byte.toString(16).padStart(2, "0")).join("");
}
