/** Whom a chat is offered to; for oneself, with the time that is left. */
import type { Conversation } from "../../api/types.ts";
import { useMe } from "../../app/session.ts";
import { Badge } from "../../ui/badge.tsx";
import { useNow } from "../inbox/clock.ts";

export function Offered({ offer: { to, until } }: { offer: NonNullable<Conversation["offer"]> }) {
  const me = useMe();
  const left = Math.floor((Date.parse(until) - useNow()) / 1_000);
  if (to.id !== me.id) return <Badge>Offered to {to.name.split(" ")[0]}</Badge>;
  return (
    <Badge tone="accent">
      For you
      {/* A screen reader would say the focused row again every second. */}
      {left > 0 && (
        <span aria-hidden="true">{` · ${Math.floor(left / 60)}:${String(left % 60).padStart(2, "0")}`}</span>
      )}
    </Badge>
  );
}
