import { useEffect, useState } from "react";

/** The current time, for labels that count minutes. */
export function useNow(): number {
  const [, rerender] = useState(0);
  useEffect(() => {
    const timer = setInterval(() => rerender(Date.now()), 15_000);
    return () => clearInterval(timer);
  }, []);
  return Date.now();
}
