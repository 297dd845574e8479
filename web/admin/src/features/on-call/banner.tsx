/** Reserves space above the inbox for the on-call list, to prevent layout shift when it loads. */
import { useQuery } from "@tanstack/react-query";
import { lazy } from "react";
import { LazyBoundary, lazyImport } from "../../ui/lazy-import.tsx";
import { routingQuery } from "./queries.ts";

const OnCallList = lazy(
  lazyImport(() => import("./lazy-imports.ts").then((parts) => parts.loadOnCallList())),
);

const POLL_INTERVAL_MS = 300_000;
const MAX_ROWS = 3;

export function OnCallBanner() {
  const { data } = useQuery({ ...routingQuery, refetchInterval: POLL_INTERVAL_MS });
  const rows = data?.routing.groups.filter(({ turns, members }) => turns && members.length > 0).length;
  if (!rows) {
    return null;
  }
  return (
    <div style={{ flex: "none", minBlockSize: `${Math.min(rows, MAX_ROWS) * 3.5}rem` }}>
      <LazyBoundary>
        <OnCallList />
      </LazyBoundary>
    </div>
  );
}
