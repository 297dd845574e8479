import { type RefObject, useEffect, useRef } from "react";
import { isFocusLost } from "../focus.ts";

export const rowOf = (id: string) => `chat-${id}`;

/** Returns focus to a chat's row on leaving it. `reveal` scrolls to the row and returns whether it exists. */
export function useWayBack(
  list: RefObject<HTMLElement | null>,
  openId: string | null,
  reveal: (id: string) => boolean,
): void {
  const last = useRef(openId);
  const wanted = useRef<string | null>(null);
  useEffect(() => {
    wanted.current = openId === null && isFocusLost() ? last.current : null;
    last.current = openId;
  }, [openId]);
  // The row may render after the list does.
  useEffect(() => {
    if (wanted.current === null) return;
    const row = document.getElementById(rowOf(wanted.current));
    if (!row && reveal(wanted.current)) return;
    wanted.current = null;
    (row ?? list.current)?.focus();
  });
}
