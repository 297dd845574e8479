/** Quick replies for a chat, with the customer's name filled in. A leading `/` in the composer searches them. */
import { useQuery } from "@tanstack/react-query";
import { type KeyboardEvent, useState } from "react";
import type { Conversation } from "../../../api/types.ts";
import { useShortcuts } from "../../../app/shortcuts.ts";
import { withName } from "../../../conversations/name.ts";
import { quickRepliesQuery } from "../../../conversations/queries.ts";

export const LIST_ID = "quick-replies";

export type QuickReplies = ReturnType<typeof useQuickReplies>;

/** `text` is the current reply draft, or `null` while writing a note. */
export function useQuickReplies({ name }: Conversation, text: string | null, write: (text: string) => void) {
  const { data } = useQuery(quickRepliesQuery);
  const all = (data?.replies ?? []).map((reply) => ({ ...reply, body: withName(reply.body, name) }));
  /** Opened with the button, so the selected reply is appended to the draft. */
  const [isOpened, setOpened] = useState(false);
  /** Dismissed with Escape, so the leading slash is literal text. */
  const [isDismissed, setDismissed] = useState(false);
  const [chosen, choose] = useState({ text, place: 0 });
  const hasSlash = text?.startsWith("/") === true;
  if (isDismissed && !hasSlash) setDismissed(false);
  if (chosen.text !== text) {
    choose({ text, place: 0 });
    if (chosen.text !== null) setOpened(false);
  }
  const isSearching = hasSlash && !isDismissed;
  const words = isSearching ? text.slice(1).toLowerCase().split(/\s+/) : [];
  const found = all.filter(({ title, body }) =>
    words.every((word) => `${title} ${body}`.toLowerCase().includes(word)),
  );
  const isListed = isSearching || (isOpened && text !== null);
  const place = Math.min(chosen.place, found.length - 1);

  const take = (body: string) => {
    setOpened(false);
    write(isSearching || !text?.trim() ? body : `${text.trimEnd()} ${body}`);
  };
  const withKeys = text === "" ? all.slice(0, 9) : [];
  useShortcuts(Object.fromEntries(withKeys.map(({ body }, index) => [`${index + 1}`, () => take(body)])));

  const takesKey = ({ key }: KeyboardEvent): boolean => {
    if (!isListed) return false;
    const by = { ArrowDown: 1, ArrowUp: -1 }[key];
    if (by && found.length > 0) {
      const next = (place + by + found.length) % found.length;
      choose({ text, place: next });
      document.getElementById(`${LIST_ID}-${next}`)?.scrollIntoView({ block: "nearest" });
    } else if (key === "Enter") {
      // Swallow Enter even with no match, so the search isn't sent to the customer.
      if (found[place]) take(found[place].body);
    } else if (key === "Escape") {
      setOpened(false);
      if (text === "/") write("");
      else setDismissed(hasSlash);
    } else return false;
    return true;
  };
  return {
    all,
    areRead: data !== undefined,
    found: isListed ? found : null,
    place,
    isSearching,
    take,
    takesKey,
    open: () => setOpened(!isOpened),
    /** ARIA attributes for the composer input. */
    field:
      isListed && place >= 0
        ? { "aria-controls": LIST_ID, "aria-activedescendant": `${LIST_ID}-${place}` }
        : {},
  };
}
