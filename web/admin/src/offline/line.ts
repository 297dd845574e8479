/**
 * Tracks whether the installed app can reach the server. A stalled network counts as offline. While offline, GET
 * requests fail immediately, except for the `/me` poll.
 */
import { api, the } from "../api/client.ts";
import { NO_NETWORK, Problem } from "../api/problem.ts";
import type { Me } from "../api/types.ts";
import { queries } from "../app/queries.ts";
import { meQuery } from "../app/session.ts";
import { copy, forgetCopy } from "./copy.ts";

const PATIENCE_MS = 1_500;
const ASK_EVERY_MS = 3_000;
const GIVE_UP_MS = 20_000;

class Line {
  isCut = false;
  /** Grows on a slow but working network, to avoid flapping. */
  #patienceMs = PATIENCE_MS;
  #checking: Promise<void> | undefined;
  #timer: ReturnType<typeof setTimeout> | undefined;
  #listeners = new Set<() => void>();

  subscribe(listener: () => void): () => void {
    this.#listeners.add(listener);
    return () => this.#listeners.delete(listener);
  }

  /** Probes the server, unless there's no cache to fall back on. */
  check = (): Promise<void> => {
    if (!copy().account) return Promise.resolve();
    this.#checking ??= this.#check().finally(() => {
      this.#checking = undefined;
    });
    return this.#checking;
  };

  /** Checks whenever a request fails or is slow. Returns an unsubscribe function. */
  watch(): () => void {
    const timers = new Map<string, ReturnType<typeof setTimeout>>();
    const ended = ({ id }: { id: string }) => {
      clearTimeout(timers.get(id));
      timers.delete(id);
    };
    const watcher: Parameters<typeof api.use>[0] = {
      onRequest: ({ id, schemaPath }) => {
        if (schemaPath !== "/api/v1/me") timers.set(id, setTimeout(this.check, this.#patienceMs));
      },
      onResponse: ended,
      onError: ({ id, error }) => {
        if (timers.has(id) && error instanceof TypeError) void this.check();
        ended({ id });
      },
    };
    api.use(watcher);
    addEventListener("online", this.check);
    addEventListener("offline", this.check);
    return () => {
      api.eject(watcher);
      removeEventListener("online", this.check);
      removeEventListener("offline", this.check);
    };
  }

  async #check(): Promise<void> {
    const patience = new Promise<false>((resolve) => setTimeout(resolve, this.#patienceMs, false));
    if (!(await Promise.race([this.#ask(), patience]))) this.#set(copy().account !== undefined);
  }

  /** Whether the server responds. May resolve long after the app has switched to offline. */
  async #ask(): Promise<boolean> {
    const askedAt = Date.now();
    const asking = the<Me>(api.GET("/api/v1/me", { signal: AbortSignal.timeout(GIVE_UP_MS) }));
    const me = await asking.catch((error) => (Problem.is(error) && error.status === 401 ? null : undefined));
    if (me === undefined && !copy().isTooOld) return false;
    this.#patienceMs = Math.max(PATIENCE_MS, Math.min(GIVE_UP_MS, 2 * (Date.now() - askedAt)));
    if (me && me.id === copy().account?.me.id) queries.setQueryData(meQuery.queryKey, me);
    else {
      await forgetCopy();
      // Cached data is still on screen.
      if (this.isCut) location.reload();
    }
    this.#set(false);
    return true;
  }

  #set(isCut: boolean): void {
    clearTimeout(this.#timer);
    if (isCut) this.#timer = setTimeout(this.check, ASK_EVERY_MS);
    else if (!this.isCut) return;
    this.isCut = isCut;
    for (const listener of this.#listeners) listener();
  }
}

export const line = new Line();

api.use({
  onRequest({ request, schemaPath }) {
    if (!line.isCut || request.method !== "GET" || schemaPath === "/api/v1/me") return;
    throw Object.assign(new Problem(0, { code: NO_NETWORK }), { message: "You're offline." });
  },
});
