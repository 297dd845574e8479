/** Runs the session while the app is open, and provides it to the screens. */
import { invalidate, reconcileStaleResponses } from "@deskbell/core/live/stale-responses.ts";
import type { LiveState } from "@deskbell/core/live/state.ts";
import { QueryClientProvider } from "@tanstack/react-query";
import { addNetworkStateListener } from "expo-network";
import { createContext, type ReactNode, use, useEffect, useState, useSyncExternalStore } from "react";
import { AppState } from "react-native";
import type { Account } from "../account/log-in.ts";
import { useLogin } from "../account/provider.tsx";
import { Session } from "./session.ts";
import { remindAboutUnsent } from "./unsent.ts";

const Context = createContext<Session | null>(null);

export function SessionProvider({ account, children }: { account: Account; children: ReactNode }) {
  const { setLogin } = useLogin();
  const [session] = useState(() => new Session(account, (status) => setLogin({ account, status })));
  const isOpen = useAppState() !== "background";
  useEffect(() => reconcileStaleResponses(session.queries, account.userId), [session, account]);
  useEffect(() => remindAboutUnsent(session), [session]);
  // A socket left open in the background would show the user as online.
  useEffect(() => (isOpen ? connect(session) : undefined), [session, isOpen]);
  return (
    <Context value={session}>
      <QueryClientProvider client={session.queries}>{children}</QueryClientProvider>
    </Context>
  );
}

function connect({ engine, attachments, queries }: Session): () => void {
  const wake = () => {
    engine.dispatch({ type: "woke" });
    attachments.start();
    invalidate(queries, ["push"]);
  };
  engine.start();
  wake();
  const network = addNetworkStateListener(({ isConnected }) => isConnected && wake());
  return () => {
    network.remove();
    engine.stop();
    attachments.stop();
  };
}

function watchAppState(listener: () => void): () => void {
  const subscription = AppState.addEventListener("change", listener);
  return () => subscription.remove();
}

export const useAppState = () => useSyncExternalStore(watchAppState, () => AppState.currentState);

export function useSession(): Session {
  const session = use(Context);
  if (!session) {
    throw new Error("useSession must be used within SessionProvider");
  }
  return session;
}

/** `select` must return a stable value for the same state. */
export function useLive<T>(select: (state: LiveState) => T): T {
  const { engine } = useSession();
  return useSyncExternalStore(engine.subscribe, () => select(engine.state));
}

/** False until a connection attempt has failed, so that opening the app doesn't flash a warning. */
export const useIsOffline = () =>
  useLive(({ connection, failures }) => connection !== "live" && failures > 0);
