/**
 * Registers the service worker and announces new releases. Updates wait for confirmation, because the user may be
 * typing.
 */
import { toast } from "../ui/toast.tsx";

const UPDATE_CHECK_INTERVAL_MS = 30 * 60_000;

export function watchForUpdates(): void {
  if (!("serviceWorker" in navigator)) {
    return;
  }
  const register = () =>
    void registerServiceWorker().catch((error: unknown) =>
      console.info("failed to enable offline mode:", error),
    );
  if (document.readyState === "complete") {
    register();
  } else {
    addEventListener("load", register, { once: true });
  }
}

async function registerServiceWorker(): Promise<void> {
  const isFirstInstall = navigator.serviceWorker.controller === null;
  const registration = await navigator.serviceWorker.register(scriptUrl() as string);

  if (registration.waiting && !isFirstInstall) {
    promptToReload(registration.waiting);
  }
  registration.addEventListener("updatefound", () => {
    const worker = registration.installing;
    worker?.addEventListener("statechange", () => {
      if (worker.state === "installed" && navigator.serviceWorker.controller) {
        promptToReload(worker);
      }
    });
  });

  const checkForUpdate = () => void registration.update().catch(() => undefined);
  setInterval(checkForUpdate, UPDATE_CHECK_INTERVAL_MS);
  document.addEventListener(
    "visibilitychange",
    () => document.visibilityState === "visible" && checkForUpdate(),
  );
}

function promptToReload(worker: ServiceWorker): void {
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

interface TrustedTypesFactory {
  createPolicy: (
    name: string,
    rules: { createScriptURL: (url: string) => string },
  ) => {
    createScriptURL: (url: string) => unknown;
  };
}

/** The CSP requires Trusted Types for script URLs. This policy allows only the service worker. */
function scriptUrl(): unknown {
  const { trustedTypes } = globalThis as { trustedTypes?: TrustedTypesFactory };
  const policy = trustedTypes?.createPolicy("deskbell", {
    createScriptURL: () => "/sw.js",
  });
  return policy ? policy.createScriptURL("") : "/sw.js";
}
