/** Quick replies for a chat, with the customer's name filled in. A leading `/` in the composer searches them. */

import type { Conversation } from "@deskbell/core/api/types.ts";
import { interpolateName } from "@deskbell/core/conversations/customer-name.ts";
import { useQuery } from "@tanstack/react-query";
import { type KeyboardEvent, useState } from "react";
import { useShortcuts } from "../../../../app/shortcuts.ts";
import { quickRepliesQuery } from "../../../../conversations/queries.ts";

export const LIST_ID = "quick-replies";

export type QuickReplies = ReturnType<typeof useQuickReplies>;

/** `text` is the current reply draft, or `null` while writing a note. */
export function useQuickReplies({ name }: Conversation, text: string | null, write: (text: string) => void) {
  const { data } = useQuery(quickRepliesQuery);
  const all = (data?.replies ?? []).map((reply) => ({ ...reply, body: interpolateName(reply.body, name) }));

  /** Opened with the button, so the selected reply is appended to the draft. */
  const [isOpened, setOpened] = useState(false);
  /** Dismissed with Escape, so the leading slash is literal text. */
  const [isDismissed, setDismissed] = useState(false);
  const [selection, setSelection] = useState({ text, activeIndex: 0 });

  const hasSlash = text?.startsWith("/") === true;
  if (isDismissed && !hasSlash) {
    setDismissed(false);
  }
  if (selection.text !== text) {
    setSelection({ text, activeIndex: 0 });
    // Typing closes the list. Leaving a note doesn't, because the button leaves it and opens the list in one click.
    const wasWritingNote = selection.text === null;
    if (!wasWritingNote) {
      setOpened(false);
    }
  }

  const isSearching = hasSlash && !isDismissed;
  const words = isSearching ? text.slice(1).toLowerCase().split(/\s+/) : [];
  const matches = all.filter(({ title, body }) =>
    words.every((word) => `${title} ${body}`.toLowerCase().includes(word)),
  );
  const isListOpen = isSearching || (isOpened && text !== null);
  const activeIndex = Math.min(selection.activeIndex, matches.length - 1);

  const insert = (body: string) => {
    setOpened(false);
    write(isSearching || !text?.trim() ? body : `${text.trimEnd()} ${body}`);
  };

  const shortcutReplies = text === "" ? all.slice(0, 9) : [];
  useShortcuts(
    Object.fromEntries(shortcutReplies.map(({ body }, index) => [`${index + 1}`, () => insert(body)])),
  );

  const handleKey = ({ key }: KeyboardEvent): boolean => {
    if (!isListOpen) {
      return false;
    }

    const step = { ArrowDown: 1, ArrowUp: -1 }[key];
    if (step && matches.length > 0) {
      const next = (activeIndex + step + matches.length) % matches.length;
      setSelection({ text, activeIndex: next });
      document.getElementById(`${LIST_ID}-${next}`)?.scrollIntoView({ block: "nearest" });
    } else if (key === "Enter") {
      // Swallow Enter even with no match, so the search isn't sent to the customer.
      if (matches[activeIndex]) {
        insert(matches[activeIndex].body);
      }
    } else if (key === "Escape") {
      setOpened(false);
      if (text === "/") {
        write("");
      } else {
        setDismissed(hasSlash);
      }
    } else {
      return false;
    }
    return true;
  };

  return {
    all,
    isLoaded: data !== undefined,
    matches: isListOpen ? matches : null,
    activeIndex,
    isSearching,
    insert,
    handleKey,
    toggle: () => setOpened(!isOpened),
    /** ARIA attributes for the composer input. */
    inputProps:
      isListOpen && activeIndex >= 0
        ? { "aria-controls": LIST_ID, "aria-activedescendant": `${LIST_ID}-${activeIndex}` }
        : {},
  };
}
