/** What the window shows on the button: an arrow while it is open, else how many answers are new, which is also said. */
import type { Launcher } from "../contract.ts";

/** Styles are set by script, which a policy against inline styles allows. */
function add(parent: Element, style: string): HTMLElement {
  const element = document.createElement("b");
  element.style.cssText = `position:absolute;${style}`;
  parent.append(element);
  return element;
}

export function drawBadge(launcher: Launcher): (open: boolean, count: number, label: string) => void {
  const button = launcher.frame.querySelector("button") as HTMLElement;
  const badge = add(
    button,
    "top:-4px;inset-inline-end:-4px;min-width:12px;padding:0 6px;border:2px solid #fff;" +
      "border-radius:12px;background:#b3261e;color:#fff;font:700 12px/20px system-ui;text-align:center",
  );
  const speech = add(launcher.frame, "width:1px;height:1px;overflow:hidden;clip-path:inset(50%)");
  speech.setAttribute("aria-live", "polite");
  badge.hidden = true;
  return (open, count, label) => {
    (button.firstChild as HTMLElement).style.clipPath = open ? 'path("M6 12l8 8 8-8-2-2-6 6-6-6Z")' : "";
    launcher.setUnread(count, count ? label : undefined);
    badge.hidden = !count;
    badge.textContent = count > 9 ? "9+" : `${count}`;
    const said = (count && button.getAttribute("aria-label")) || "";
    if (speech.textContent !== said) speech.textContent = said;
  };
}
