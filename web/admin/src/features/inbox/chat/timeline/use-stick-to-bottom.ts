import { type RefObject, useEffect, useLayoutEffect, useRef } from "react";

interface Options {
  /** Also changes when notifications load, which are inserted between the messages. */
  rowCount: number;
  /** Maximum distance that still counts as being at the bottom. */
  thresholdPx: number;
  scrollToEnd: () => void;
}

/**
 * Keeps a list pinned to the bottom when its rows or height change, such as when the keyboard opens. Returns a function
 * that unpins it, to call before scrolling elsewhere.
 */
export function useStickToBottom(
  scroller: RefObject<HTMLElement | null>,
  { rowCount, thresholdPx, scrollToEnd }: Options,
): () => void {
  const scrollToEndRef = useRef(scrollToEnd);
  // Updated only on scroll, because a shrinking viewport would look like the user had scrolled up.
  const atEnd = useRef(true);

  useEffect(() => {
    scrollToEndRef.current = scrollToEnd;
  });

  useLayoutEffect(() => {
    if (rowCount > 0 && atEnd.current) {
      scrollToEndRef.current();
    }
  }, [rowCount]);

  useEffect(() => {
    const element = scroller.current;
    if (!element) {
      return;
    }

    let height = element.clientHeight;
    const onScroll = () => {
      if (element.clientHeight !== height) {
        return;
      }
      atEnd.current = element.scrollHeight - element.scrollTop - element.clientHeight <= thresholdPx;
    };
    const observer = new ResizeObserver(() => {
      height = element.clientHeight;
      if (atEnd.current) {
        scrollToEndRef.current();
      }
    });

    element.addEventListener("scroll", onScroll, { passive: true });
    observer.observe(element);
    return () => {
      element.removeEventListener("scroll", onScroll);
      observer.disconnect();
    };
  }, [scroller, thresholdPx]);

  return () => {
    const element = scroller.current;
    // A list that can't scroll would never be pinned again.
    if (element && element.scrollHeight > element.clientHeight) {
      atEnd.current = false;
    }
  };
}
