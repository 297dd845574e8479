import { type RefObject, useEffect, useRef, useState } from "react";

/** Unfreeze after this long, so an idle mouse can't hide a new urgent chat. */
const AIMING_MS = 1_000;

/** Freezes row order while the mouse moves over the list, so clicks land on the intended chat. */
export function useSteady<Line extends { key: string }>(
  list: RefObject<HTMLElement | null>,
  lines: readonly Line[],
): readonly Line[] {
  const [held, hold] = useState<readonly Line[] | null>(null);
  const shown = useRef(lines);
  useEffect(() => {
    shown.current = lines;
  });
  useEffect(() => {
    const stop = new AbortController();
    let timer: ReturnType<typeof setTimeout> | undefined;
    const release = () => hold(null);
    const aim = ({ pointerType }: PointerEvent) => {
      if (pointerType !== "mouse" || shown.current.length === 0) return;
      hold((before) => before ?? shown.current);
      clearTimeout(timer);
      timer = setTimeout(release, AIMING_MS);
    };
    list.current?.addEventListener("pointermove", aim, { signal: stop.signal });
    for (const event of ["pointerleave", "scroll", "click"])
      list.current?.addEventListener(event, release, { signal: stop.signal });
    return () => {
      stop.abort();
      clearTimeout(timer);
    };
  }, [list]);
  if (!held) return lines;
  const fresh = new Map(lines.map((line) => [line.key, line]));
  return held.map((line) => fresh.get(line.key) ?? line);
}
