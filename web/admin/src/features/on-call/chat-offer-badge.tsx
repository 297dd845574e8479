/** Shows who a chat is offered to, with a countdown if it's the current user. */
import type { Conversation } from "@deskbell/core/api/types.ts";
import { useMe } from "../../app/session.ts";
import { useNowEverySecond } from "../../time/use-now.ts";
import { Badge } from "../../ui/badge.tsx";

export function ChatOfferBadge({ offer: { to, until } }: { offer: NonNullable<Conversation["offer"]> }) {
  const me = useMe();
  const secondsLeft = Math.floor((Date.parse(until) - useNowEverySecond()) / 1_000);
  if (to.id !== me.id) {
    return <Badge>Offered to {to.name.split(" ")[0]}</Badge>;
  }
  return (
    <Badge tone="accent">
      For you
      {/* Hidden so screen readers don't repeat the focused row every second. */}
      {secondsLeft > 0 && (
        <span aria-hidden="true">{` · ${Math.floor(secondsLeft / 60)}:${String(secondsLeft % 60).padStart(2, "0")}`}</span>
      )}
    </Badge>
  );
}
