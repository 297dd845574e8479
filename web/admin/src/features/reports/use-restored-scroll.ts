/** Returns to the same place in the report when the user goes back from a figure's chats. */
import { useRouter } from "@tanstack/react-router";
import { useLayoutEffect } from "react";

let saved: { entry: string | undefined; top: number } | undefined;

export function useRestoredScroll(): void {
  const { history } = useRouter();
  useLayoutEffect(() => {
    const scroller = document.getElementById("numbers")?.parentElement;
    if (!scroller) {
      return;
    }

    if (saved && saved.entry === history.location.state.__TSR_key) {
      scroller.scrollTop = saved.top;
    }

    // Saved before each click takes effect, while this page is still the current history entry.
    const save = () => {
      saved = { entry: history.location.state.__TSR_key, top: scroller.scrollTop };
    };
    const listening = new AbortController();
    for (const type of ["pointerdown", "click"]) {
      scroller.addEventListener(type, save, { capture: true, signal: listening.signal });
    }
    return () => listening.abort();
  }, [history]);
}
