import { useNow } from "../time/use-now.ts";
import { Badge } from "./badge.tsx";

export function AwayBadge({ until }: { until?: string | null | undefined }) {
  const now = useNow();
  return until && Date.parse(until) > now ? <Badge tone="notice">Away</Badge> : null;
}
