/** Keeps lazy extras from loading until the chat list is on screen. */
import { useIsFetching } from "@tanstack/react-query";
import { type ReactNode, useEffect, useState } from "react";
import { LazyBoundary } from "../ui/lazy-import.tsx";

/** The list may never load, and background tabs get no animation frames. */
const WAIT_MAX_MS = 1_000;

export function AfterFirstScreen({ children }: { children: ReactNode }) {
  const [isReady, setReady] = useState(false);
  const isLoading = useIsFetching({ queryKey: ["conversations"], predicate: ({ state }) => !state.data }) > 0;
  useEffect(() => {
    const timer = setTimeout(() => setReady(true), WAIT_MAX_MS);
    const frame = isLoading ? 0 : requestAnimationFrame(() => setReady(true));
    return () => {
      clearTimeout(timer);
      cancelAnimationFrame(frame);
    };
  }, [isLoading]);
  return isReady && <LazyBoundary>{children}</LazyBoundary>;
}
