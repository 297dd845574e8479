import { useLocation, useNavigate } from "@tanstack/react-router";
import { useEffect, useEffectEvent, useState } from "react";
import { parseMatchHash } from "../../match-link.ts";
import type { TimelineItem } from "./timeline-items.ts";

interface Options {
  items: readonly TimelineItem[];
  /** False until the notes have loaded, because they move the messages. */
  isReady: boolean;
  /** Does nothing if there are no older messages. */
  loadOlder: () => void;
  scrollTo: (index: number) => void;
}

/** Scrolls to the search match that the URL names, loading older messages until it appears. Returns its index. */
export function useScrollToMatch({ items, isReady, loadOlder, scrollTo }: Options): number {
  const wantedId = useLocation({ select: ({ hash }) => parseMatchHash(hash) });
  const navigate = useNavigate();
  const [shownId, setShownId] = useState<string>();
  const indexOf = (id: string | undefined) => (id ? items.findIndex((item) => idOf(item) === id) : -1);

  const reveal = useEffectEvent(() => {
    const index = indexOf(wantedId);
    if (index < 0) {
      return loadOlder();
    }

    scrollTo(index);
    setShownId(wantedId);
    // Choosing the same result again puts the hash back, and so scrolls again.
    void navigate({ to: ".", search: true, replace: true, resetScroll: false });
  });
  useEffect(() => {
    if (wantedId && isReady && items.length > 0) {
      reveal();
    }
  }, [wantedId, isReady, items.length]);

  return indexOf(shownId);
}

function idOf(item: TimelineItem): string | undefined {
  if (item.kind === "message") {
    return item.message.id;
  }
  return item.kind === "note" ? item.note.id : undefined;
}
