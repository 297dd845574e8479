import { type RefObject, useEffect, useRef, useState } from "react";

/** Unfreeze after this long, so an idle mouse can't hide a new urgent chat. */
const FREEZE_MS = 1_000;

/** Freezes row order while the mouse moves over the list, so clicks land on the intended chat. */
export function useStableOrder<Line extends { key: string }>(
  list: RefObject<HTMLElement | null>,
  items: readonly Line[],
): readonly Line[] {
  const [frozen, setFrozen] = useState<readonly Line[] | null>(null);
  const shown = useRef(items);
  useEffect(() => {
    shown.current = items;
  });

  useEffect(() => {
    const controller = new AbortController();
    let timer: ReturnType<typeof setTimeout> | undefined;
    const release = () => setFrozen(null);

    const onPointerMove = ({ pointerType }: PointerEvent) => {
      if (pointerType !== "mouse" || shown.current.length === 0) {
        return;
      }
      setFrozen((previous) => previous ?? shown.current);
      clearTimeout(timer);
      timer = setTimeout(release, FREEZE_MS);
    };

    list.current?.addEventListener("pointermove", onPointerMove, { signal: controller.signal });
    for (const event of ["pointerleave", "scroll", "click"]) {
      list.current?.addEventListener(event, release, { signal: controller.signal });
    }
    return () => {
      controller.abort();
      clearTimeout(timer);
    };
  }, [list]);

  if (!frozen) {
    return items;
  }

  const fresh = new Map(items.map((item) => [item.key, item]));
  return frozen.map((item) => fresh.get(item.key) ?? item);
}
