import { type RefObject, useEffect, useRef } from "react";
import { isFocusLost } from "../is-focus-lost.ts";

export const rowElementId = (id: string) => `chat-${id}`;

/** Returns focus to a chat's row on leaving it. `reveal` scrolls to the row and returns whether it exists. */
export function useRestoreFocus(
  list: RefObject<HTMLElement | null>,
  openId: string | null,
  reveal: (id: string) => boolean,
): void {
  const previousId = useRef(openId);
  const pendingId = useRef<string | null>(null);

  useEffect(() => {
    pendingId.current = openId === null && isFocusLost() ? previousId.current : null;
    previousId.current = openId;
  }, [openId]);

  // The row may render after the list does.
  useEffect(() => {
    if (pendingId.current === null) {
      return;
    }

    const row = document.getElementById(rowElementId(pendingId.current));
    if (!row && reveal(pendingId.current)) {
      return;
    }

    pendingId.current = null;
    (row ?? list.current)?.focus();
  });
}
