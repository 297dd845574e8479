/**
 * Registers the service worker and announces new releases. Updates wait for confirmation, because the user may be
 * typing.
 */
import { toast } from "../ui/toast.tsx";

const LOOK_EVERY_MS = 30 * 60_000;

export function followUpdates(): void {
  if (!("serviceWorker" in navigator)) return;
  const register = () =>
    void start().catch((error: unknown) => console.info("failed to enable offline mode:", error));
  if (document.readyState === "complete") register();
  else addEventListener("load", register, { once: true });
}

async function start(): Promise<void> {
  const isFirst = navigator.serviceWorker.controller === null;
  const registration = await navigator.serviceWorker.register(scriptUrl() as string);
  if (registration.waiting && !isFirst) offer(registration.waiting);
  registration.addEventListener("updatefound", () => {
    const coming = registration.installing;
    coming?.addEventListener("statechange", () => {
      if (coming.state === "installed" && navigator.serviceWorker.controller) offer(coming);
    });
  });
  const look = () => void registration.update().catch(() => undefined);
  setInterval(look, LOOK_EVERY_MS);
  document.addEventListener("visibilitychange", () => document.visibilityState === "visible" && look());
}

function offer(worker: ServiceWorker): void {
  toast({
    title: "A new version of Deskbell is available",
    text: "Reload when you're ready. Your chat drafts are saved.",
    timeoutMs: 0,
    action: {
      label: "Reload",
      run: () => {
        navigator.serviceWorker.addEventListener("controllerchange", () => location.reload(), { once: true });
        worker.postMessage("activate");
      },
    },
  });
}

interface ScriptUrls {
  createPolicy: (
    name: string,
    rules: { createScriptURL: (url: string) => string },
  ) => {
    createScriptURL: (url: string) => unknown;
  };
}

/** The CSP requires Trusted Types for script URLs. This policy allows only the service worker. */
function scriptUrl(): unknown {
  const { trustedTypes } = globalThis as { trustedTypes?: ScriptUrls };
  const policy = trustedTypes?.createPolicy("deskbell", {
    createScriptURL: () => "/sw.js",
  });
  return policy ? policy.createScriptURL("") : "/sw.js";
}
