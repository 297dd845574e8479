import { Badge } from "./badge.tsx";
import { useNow } from "./time.tsx";

export function Away({ until }: { until?: string | null | undefined }) {
  const now = useNow();
  return until && Date.parse(until) > now ? <Badge tone="notice">Away</Badge> : null;
}
