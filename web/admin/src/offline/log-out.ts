/** Logout purges all chat data from the browser, including that of teammates whose sessions expired here. */

import { api } from "../api/client.ts";
import { Problem } from "../api/problem.ts";
import { Kept } from "../app/kept.ts";
import { queries } from "../app/queries.ts";
import { draftStores } from "../features/inbox/drafts.ts";
import { fileDatabase, fileStores } from "../live/kept-files.ts";
import { withNotificationLock } from "../worker/notification-lock.ts";
import { forgetCopy } from "./copy.ts";
import { clear } from "./database.ts";

const TIMEOUT_MS = 10_000;
const all = (kind: string) => new Kept(`deskbell:${kind}:`, (value) => value as { stage?: string } | null);
const WRITTEN = ["answer", "draft", "file"].map(all);

export function hasUnsent(): boolean {
  return WRITTEN.some((kept) => [...kept.all().values()].some(({ stage }) => stage !== "given_up"));
}

/** Local data is only purged after the server ends the session. */
export async function logOut(path: "/api/v1/session" | "/api/v1/me/sessions"): Promise<void> {
  await api.DELETE(path, { signal: AbortSignal.timeout(TIMEOUT_MS) }).catch((error: unknown) => {
    if (Problem.is(error, "unauthorized") && path === "/api/v1/session") return;
    if (!Problem.is(error) || error.status !== 0) throw error;
    throw new Error("You can't log out while offline. Reconnect and try again.");
  });
  await forgetEverything();
  queries.clear();
}

async function forgetEverything(): Promise<void> {
  const owners = [...all("file").all().keys()].map((name) => name.replace(/:.*/, ""));
  const users = new Set([...fileStores.keys(), ...owners]);
  for (const store of fileStores.values()) store.close();
  fileStores.clear();
  draftStores.clear();
  for (const kept of WRITTEN) for (const name of kept.all().keys()) kept.drop(name);
  await Promise.allSettled([forgetCopy(), clear("answers"), closeAlerts(), ...[...users].map(deleteBytes)]);
}

async function closeAlerts(): Promise<void> {
  const registration = await navigator.serviceWorker.getRegistration();
  if (!registration) return;
  for (const alert of await withNotificationLock(() => registration.getNotifications())) alert.close();
}

function deleteBytes(userId: string): Promise<unknown> {
  return new Promise((done) => {
    const deleting = indexedDB.deleteDatabase(fileDatabase(userId));
    deleting.onsuccess = deleting.onerror = deleting.onblocked = done;
  });
}
