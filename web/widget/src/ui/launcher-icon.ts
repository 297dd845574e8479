/** Updates the chat button: an arrow while the widget is open, otherwise the unread state. */
import type { Launcher } from "../contract.ts";
import { emit } from "./public-events.ts";
import { createUnreadBadge } from "./unread-badge.ts";

/** `all:unset` clears the icon styles of older loaders. */
const ARROW_STYLE =
  "all:unset;padding:4px;border:solid;border-width:0 2px 2px 0;rotate:45deg;margin-top:-4px";

type UpdateButton = (open: boolean, count: number, label: string, agent: string) => void;

export function createButtonUpdater(launcher: Launcher): UpdateButton {
  const button = launcher.frame.querySelector("button") as HTMLElement;
  const updateBadge = createUnreadBadge(launcher.frame, button);
  let lastCount = 0;
  let lastAuthor: string | false = false;

  return (open, count, label, agent) => {
    if (count !== lastCount) {
      emit(launcher, "unread", count);
    }
    lastCount = count;

    const author = count > 0 && agent;
    if (author !== lastAuthor) {
      launcher.extra?.("answerBy", author);
    }
    lastAuthor = author;

    (button.firstChild as HTMLElement).style.cssText = open ? ARROW_STYLE : "";
    launcher.setUnread(count, count ? label : undefined);
    // The badge announces the accessible name that `setUnread` just set.
    updateBadge(count);
  };
}
