/** Viewport size hooks. The breakpoints match the stylesheets. */
import { useSyncExternalStore } from "react";

const PHONE = matchMedia("(width < 45em)");
const WIDE = matchMedia("(width > 73.75em)");

/** One column, with tabs at the bottom. */
export const useIsPhone = () => useMediaQuery(PHONE);

/** Wide enough to show customer details next to the chat. */
export const useIsWide = () => useMediaQuery(WIDE);

function useMediaQuery(query: MediaQueryList): boolean {
  const subscribe = (listener: () => void) => {
    query.addEventListener("change", listener);
    return () => query.removeEventListener("change", listener);
  };
  return useSyncExternalStore(subscribe, () => query.matches);
}
