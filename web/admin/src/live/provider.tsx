/** Provides the live engine and its hooks while a user is logged in. */

import { LiveEngine } from "@deskbell/core/live/engine.ts";
import { reconcileStaleResponses } from "@deskbell/core/live/stale-responses.ts";
import type { LiveState } from "@deskbell/core/live/state.ts";
import { useInfiniteQuery, useQuery, useQueryClient } from "@tanstack/react-query";
import { useRouter } from "@tanstack/react-router";
import { createContext, type ReactNode, use, useEffect, useRef, useState, useSyncExternalStore } from "react";
import { followUpsQuery } from "../conversations/queries.ts";
import { loadOffline } from "../offline/lazy.ts";
import { getAttachmentStore } from "./attachment-store.ts";
import { browserPorts } from "./browser-ports.ts";
import { applyLiveUpdate } from "./cache-updates.ts";
import { notifyChatChange, waitingQuery, watchFollowUps } from "./chat-notifications.ts";

const Context = createContext<LiveEngine | null>(null);

export function LiveProvider({ userId, children }: { userId: string; children: ReactNode }) {
  const queries = useQueryClient();
  const router = useRouter();
  const [engine] = useState(() => {
    const engine: LiveEngine = new LiveEngine(
      browserPorts(userId, (update) => {
        if (update.type === "changed") {
          notifyChatChange(update.conversation, { queries, router, engine, userId });
          void loadOffline().then(
            ({ recordChatUpdate }) => recordChatUpdate(update.conversation),
            console.info,
          );
        }
        applyLiveUpdate(update, { queries, router, userId });
      }),
    );
    return engine;
  });

  useEffect(() => {
    engine.start();
    const onWake = () => document.visibilityState === "visible" && engine.dispatch({ type: "woke" });
    addEventListener("online", onWake);
    document.addEventListener("visibilitychange", onWake);
    return () => {
      engine.stop();
      removeEventListener("online", onWake);
      document.removeEventListener("visibilitychange", onWake);
    };
  }, [engine]);

  useEffect(() => {
    const controller = new AbortController();
    const open = (id: string) => void router.navigate({ to: "/inbox/$id", params: { id } });
    void loadOffline().then(
      ({ startOfflineSupport }) => startOfflineSupport(engine, userId, open, controller.signal),
      console.info,
    );
    return () => controller.abort();
  }, [engine, router, userId]);
  useEffect(() => getAttachmentStore(userId).resume(), [userId]);
  useEffect(() => reconcileStaleResponses(queries, userId), [queries, userId]);
  const { data: followUps } = useQuery(followUpsQuery);
  useEffect(
    () => watchFollowUps(followUps ?? [], { queries, router, engine, userId }),
    [followUps, queries, router, engine, userId],
  );
  // Keep the waiting list cached, so chats already in it don't notify again.
  useInfiniteQuery({ ...waitingQuery, notifyOnChangeProps: [] });

  return <Context value={engine}>{children}</Context>;
}

export function useEngine(): LiveEngine {
  const engine = use(Context);
  if (!engine) {
    throw new Error("useEngine must be used within LiveProvider");
  }
  return engine;
}

/** Subscribes to a slice of live state. `select` must return a stable value for the same state. */
export function useLive<T>(select: (state: LiveState) => T): T {
  const engine = useEngine();
  const selector = useRef(select);
  selector.current = select;
  return useSyncExternalStore(engine.subscribe, () => selector.current(engine.state));
}
