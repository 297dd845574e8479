/** Logout purges all chat data from the browser, including that of teammates whose sessions expired here. */

import { Problem } from "@deskbell/core/api/problem.ts";
import { api } from "../api/client.ts";
import { LocalStore } from "../app/local-store.ts";
import { queryClient } from "../app/query-client.ts";
import { draftStores } from "../features/inbox/drafts.ts";
import { attachmentStores, fileDatabaseName } from "../live/attachment-store.ts";
import { withNotificationLock } from "../worker/notification-lock.ts";
import { purgeCache } from "./cache.ts";
import { clearStores } from "./database.ts";

const TIMEOUT_MS = 10_000;
const storageFor = (kind: string) =>
  new LocalStore(`deskbell:${kind}:`, (value) => value as { stage?: string } | null);
const UNSENT_STORES = ["answer", "draft", "file"].map(storageFor);

export function hasUnsent(): boolean {
  return UNSENT_STORES.some((storage) =>
    [...storage.all().values()].some(({ stage }) => stage !== "given_up"),
  );
}

/** Local data is only purged after the server ends the session. */
export async function logOut(path: "/api/v1/session" | "/api/v1/me/sessions"): Promise<void> {
  await api.DELETE(path, { signal: AbortSignal.timeout(TIMEOUT_MS) }).catch((error: unknown) => {
    if (Problem.is(error, "unauthorized") && path === "/api/v1/session") {
      return;
    }
    if (!Problem.is(error) || error.status !== 0) {
      throw error;
    }
    throw new Error("You can't log out while offline. Reconnect and try again.");
  });
  await purgeLocalData();
  queryClient.clear();
}

async function purgeLocalData(): Promise<void> {
  const owners = [...storageFor("file").all().keys()].map((name) => name.replace(/:.*/, ""));
  const users = new Set([...attachmentStores.keys(), ...owners]);

  for (const store of attachmentStores.values()) {
    store.close();
  }
  attachmentStores.clear();
  draftStores.clear();

  for (const storage of UNSENT_STORES) {
    for (const name of storage.all().keys()) {
      storage.remove(name);
    }
  }

  await Promise.allSettled([
    purgeCache(),
    clearStores("answers"),
    closeNotifications(),
    ...[...users].map(deleteFileDatabase),
  ]);
}

async function closeNotifications(): Promise<void> {
  const registration = await navigator.serviceWorker.getRegistration();
  if (!registration) {
    return;
  }
  for (const notification of await withNotificationLock(() => registration.getNotifications())) {
    notification.close();
  }
}

function deleteFileDatabase(userId: string): Promise<unknown> {
  return new Promise((resolve) => {
    const request = indexedDB.deleteDatabase(fileDatabaseName(userId));
    request.onsuccess = request.onerror = request.onblocked = resolve;
  });
}
