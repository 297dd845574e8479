/** Keeps the panel's files in the browser, and says when there is a new release. It is taken when the person says so:
 * somebody may be writing. */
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

/** The page's policy takes no plain text as a script's address; this is the one address there is. */
function scriptUrl(): unknown {
  const { trustedTypes } = globalThis as { trustedTypes?: ScriptUrls };
  const policy = trustedTypes?.createPolicy("deskbell", {
    createScriptURL: () => "/sw.js",
  });
  return policy ? policy.createScriptURL("") : "/sw.js";
}
