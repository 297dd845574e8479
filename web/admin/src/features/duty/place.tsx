/** Reserves space above the inbox for the on-call list, to prevent layout shift when it loads. */
import { useQuery } from "@tanstack/react-query";
import { lazy } from "react";
import { Late, part } from "../../ui/part.tsx";
import { routingQuery } from "./data.ts";

const OnDutyLines = lazy(part(() => import("./parts.ts").then((parts) => parts.onDutyLines())));

const LOOK_AGAIN_MS = 300_000;
const LINES_MAX = 3;

export function DutyPlace() {
  const { data } = useQuery({ ...routingQuery, refetchInterval: LOOK_AGAIN_MS });
  const lines = data?.routing.groups.filter(({ turns, members }) => turns && members.length > 0).length;
  if (!lines) return null;
  return (
    <div style={{ flex: "none", minBlockSize: `${Math.min(lines, LINES_MAX) * 3.5}rem` }}>
      <Late>
        <OnDutyLines />
      </Late>
    </div>
  );
}
