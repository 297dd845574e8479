/** Updates the chat button: an arrow while the widget is open, otherwise the unread state. */
import type { Launcher } from "../contract.ts";
import { tell } from "./news.ts";

/** `all:unset` clears the icon styles of older loaders. */
const ARROW = "all:unset;padding:4px;border:solid;border-width:0 2px 2px 0;rotate:45deg;margin-top:-4px";

type ShowOnButton = (open: boolean, count: number, label: string, agent: string) => void;

export function drawBadge(launcher: Launcher): ShowOnButton {
  const button = launcher.frame.querySelector("button") as HTMLElement;
  let counted = 0;
  let named: string | false = false;
  return (open, count, label, agent) => {
    if (count !== counted) tell(launcher, "unread", count);
    counted = count;
    const answerBy = count > 0 && agent;
    if (answerBy !== named) launcher.extra?.("answerBy", answerBy);
    named = answerBy;
    (button.firstChild as HTMLElement).style.cssText = open ? ARROW : "";
    launcher.setUnread(count, count ? label : undefined);
  };
}
