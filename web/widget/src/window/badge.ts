/** What the window shows on the button: an arrow while it is open, else that there are new answers. */
import type { Launcher } from "../contract.ts";
import { tell } from "./news.ts";

/** Loaders of earlier releases draw their sign in another way, which is unset. */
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
