/** Provides the live engine and its hooks while a user is logged in. */
import { useInfiniteQuery, useQuery, useQueryClient } from "@tanstack/react-query";
import { useRouter } from "@tanstack/react-router";
import { createContext, type ReactNode, use, useEffect, useRef, useState, useSyncExternalStore } from "react";
import { followUpsQuery } from "../conversations/queries.ts";
import { offline } from "../offline/part.ts";
import { announce, waitingQuery, watchFollowUps } from "./announce.ts";
import { Engine } from "./engine.ts";
import { filesOf } from "./kept-files.ts";
import { mendLateAnswers } from "./late-answers.ts";
import { spread } from "./news.ts";
import { browserPorts } from "./ports.ts";
import type { LiveState } from "./state.ts";

const Context = createContext<Engine | null>(null);

export function LiveProvider({ userId, children }: { userId: string; children: ReactNode }) {
  const queries = useQueryClient();
  const router = useRouter();
  const [engine] = useState(() => {
    const engine: Engine = new Engine(
      browserPorts(userId, (news) => {
        if (news.type === "changed") {
          announce(news.conversation, { queries, router, engine, userId });
          void offline().then(({ hearOfChat }) => hearOfChat(news.conversation), console.info);
        }
        spread(news, { queries, router, userId });
      }),
    );
    return engine;
  });

  useEffect(() => {
    engine.start();
    const woke = () => document.visibilityState === "visible" && engine.dispatch({ type: "woke" });
    addEventListener("online", woke);
    document.addEventListener("visibilitychange", woke);
    return () => {
      engine.stop();
      removeEventListener("online", woke);
      document.removeEventListener("visibilitychange", woke);
    };
  }, [engine]);

  useEffect(() => {
    const ended = new AbortController();
    const open = (id: string) => void router.navigate({ to: "/inbox/$id", params: { id } });
    void offline().then(({ attend }) => attend(engine, userId, open, ended.signal), console.info);
    return () => ended.abort();
  }, [engine, router, userId]);
  useEffect(() => filesOf(userId).resume(), [userId]);
  useEffect(() => mendLateAnswers(queries, userId), [queries, userId]);
  const { data: followUps } = useQuery(followUpsQuery);
  useEffect(
    () => watchFollowUps(followUps ?? [], { queries, router, engine, userId }),
    [followUps, queries, router, engine, userId],
  );
  // Keep the waiting list cached, so chats already in it don't notify again.
  useInfiniteQuery({ ...waitingQuery, notifyOnChangeProps: [] });

  return <Context value={engine}>{children}</Context>;
}

export function useEngine(): Engine {
  const engine = use(Context);
  if (!engine) throw new Error("useEngine must be used within LiveProvider");
  return engine;
}

/** Subscribes to a slice of live state. `select` must return a stable value for the same state. */
export function useLive<T>(select: (state: LiveState) => T): T {
  const engine = useEngine();
  const chosen = useRef(select);
  chosen.current = select;
  return useSyncExternalStore(engine.subscribe, () => chosen.current(engine.state));
}
