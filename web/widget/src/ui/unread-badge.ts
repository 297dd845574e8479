/** Shows the unread count on the button and announces it to screen readers. */

/** Sets styles through the CSSOM, which works even if the CSP blocks inline styles. */
function appendStyled(parent: Element, style: string): HTMLElement {
  const element = document.createElement("b");
  element.style.cssText = `position:absolute;${style}`;
  parent.append(element);
  return element;
}

export function createUnreadBadge(frame: HTMLElement, button: HTMLElement): (count: number) => void {
  const badge = appendStyled(
    button,
    "top:-5px;inset-inline-end:-5px;min-width:12px;padding:0 3px;border:2px solid #fff;" +
      "border-radius:12px;background:#b3261e;color:#fff;font:700 13px/18px system-ui;text-align:center",
  );

  const liveRegion = appendStyled(frame, "width:1px;height:1px;overflow:hidden;clip-path:inset(50%)");
  liveRegion.setAttribute("aria-live", "polite");
  badge.hidden = true;

  return (count) => {
    badge.hidden = !count;
    badge.textContent = count > 9 ? "9+" : `${count}`;

    const announcement = (count && button.getAttribute("aria-label")) || "";
    if (liveRegion.textContent !== announcement) {
      liveRegion.textContent = announcement;
    }
  };
}
