import { type RefObject, useEffect, useLayoutEffect, useRef } from "react";

interface Options {
  /** Also changes when notifications load, which are inserted between the messages. */
  lines: number;
  /** Maximum distance that still counts as being at the bottom. */
  nearPx: number;
  toEnd: () => void;
}

/** Keeps a list pinned to the bottom when its rows or height change, such as when the keyboard opens. */
export function useEndKept(scroller: RefObject<HTMLElement | null>, { lines, nearPx, toEnd }: Options): void {
  const go = useRef(toEnd);
  // Updated only on scroll, because a shrinking viewport would look like the user had scrolled up.
  const atEnd = useRef(true);
  useEffect(() => {
    go.current = toEnd;
  });
  useLayoutEffect(() => {
    if (lines > 0 && atEnd.current) go.current();
  }, [lines]);
  useEffect(() => {
    const element = scroller.current;
    if (!element) return;
    let height = element.clientHeight;
    const look = () => {
      if (element.clientHeight !== height) return;
      atEnd.current = element.scrollHeight - element.scrollTop - element.clientHeight <= nearPx;
    };
    const observer = new ResizeObserver(() => {
      height = element.clientHeight;
      if (atEnd.current) go.current();
    });
    element.addEventListener("scroll", look, { passive: true });
    observer.observe(element);
    return () => {
      element.removeEventListener("scroll", look);
      observer.disconnect();
    };
  }, [scroller, nearPx]);
}
