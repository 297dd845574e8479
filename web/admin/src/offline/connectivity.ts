/**
 * Tracks whether the installed app can reach the server. A stalled network counts as offline. While offline, GET
 * requests fail immediately, except for the `/me` poll.
 */

import { NO_NETWORK, Problem } from "@deskbell/core/api/problem.ts";
import type { Me } from "@deskbell/core/api/types.ts";
import { api, unwrap } from "../api/client.ts";
import { queryClient } from "../app/query-client.ts";
import { meQuery } from "../app/session.ts";
import { currentCache, purgeCache } from "./cache.ts";

const OFFLINE_AFTER_MS = 1_500;
const POLL_INTERVAL_MS = 3_000;
const PROBE_TIMEOUT_MS = 20_000;

class Connectivity {
  isOffline = false;
  /** Grows on a slow but working network, to avoid flapping. */
  #offlineAfterMs = OFFLINE_AFTER_MS;
  #checking: Promise<void> | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #listeners = new Set<() => void>();

  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Probes the server, unless there's no cache to fall back on. */
  check = (): Promise<void> => {
    if (!currentCache().account) {
      return Promise.resolve();
    }
    this.#checking ??= this.#check().finally(() => {
      this.#checking = undefined;
    });
    return this.#checking;
  };

  /** Checks whenever a request fails or is slow. Returns an unsubscribe function. */
  watch(): () => void {
    const timers = new Map<string, ReturnType<typeof setTimeout>>();
    const onSettled = ({ id }: { id: string }) => {
      clearTimeout(timers.get(id));
      timers.delete(id);
    };

    const middleware: Parameters<typeof api.use>[0] = {
      onRequest: ({ id, schemaPath }) => {
        if (schemaPath !== "/api/v1/me") {
          timers.set(id, setTimeout(this.check, this.#offlineAfterMs));
        }
      },
      onResponse: onSettled,
      onError: ({ id, error }) => {
        if (timers.has(id) && error instanceof TypeError) {
          void this.check();
        }
        onSettled({ id });
      },
    };

    api.use(middleware);
    addEventListener("online", this.check);
    addEventListener("offline", this.check);

    return () => {
      api.eject(middleware);
      removeEventListener("online", this.check);
      removeEventListener("offline", this.check);
    };
  }

  async #check(): Promise<void> {
    const timeout = new Promise<false>((resolve) => setTimeout(resolve, this.#offlineAfterMs, false));
    if (!(await Promise.race([this.#probe(), timeout]))) {
      this.#setOffline(currentCache().account !== undefined);
    }
  }

  /** Whether the server responds. May resolve long after the app has switched to offline. */
  async #probe(): Promise<boolean> {
    const startedAt = Date.now();
    const request = unwrap<Me>(api.GET("/api/v1/me", { signal: AbortSignal.timeout(PROBE_TIMEOUT_MS) }));
    const me = await request.catch((error) => (Problem.is(error) && error.status === 401 ? null : undefined));
    if (me === undefined && !currentCache().isExpired) {
      return false;
    }

    this.#offlineAfterMs = Math.max(
      OFFLINE_AFTER_MS,
      Math.min(PROBE_TIMEOUT_MS, 2 * (Date.now() - startedAt)),
    );

    if (me && me.id === currentCache().account?.me.id) {
      queryClient.setQueryData(meQuery.queryKey, me);
    } else {
      await purgeCache();
      // Cached data is still on screen.
      if (this.isOffline) {
        location.reload();
      }
    }

    this.#setOffline(false);
    return true;
  }

  #setOffline(isOffline: boolean): void {
    clearTimeout(this.#timer);
    if (isOffline) {
      this.#timer = setTimeout(this.check, POLL_INTERVAL_MS);
    } else if (!this.isOffline) {
      return;
    }
    this.isOffline = isOffline;
    for (const listener of this.#listeners) {
      listener();
    }
  }
}

export const connectivity = new Connectivity();

api.use({
  onRequest({ request, schemaPath }) {
    if (!connectivity.isOffline || request.method !== "GET" || schemaPath === "/api/v1/me") {
      return;
    }
    throw Object.assign(new Problem(0, { code: NO_NETWORK }), { message: "You're offline." });
  },
});
