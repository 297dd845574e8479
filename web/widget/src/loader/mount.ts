/** Keeps the widget attached to the host page. */

/**
 * Mounts next to `<body>`, since pages may replace it or break fixed positioning with `filter` or `transform`. Moves
 * into any open modal dialog, since everything outside is inert. Calls `onChange` on DOM or URL changes.
 */
export function keepMounted(host: HTMLElement, onChange: () => void): void {
  let frame = 0;
  const mount = () => {
    frame = 0;
    onChange();

    let dialog: Element | null | undefined;
    // Older browsers don't support `:modal` or popovers.
    try {
      // If several are open, the topmost has focus.
      dialog =
        (document.activeElement as Element).closest("dialog:modal") || document.querySelector("dialog:modal");
    } catch {}
    const parent = dialog || document.documentElement;

    if (!document.body) {
      return;
    }
    if (!host.parentNode) {
      parent.append(host);
    }
    if (host.parentNode !== parent) {
      // Moving resets the scroll position. Detaching for a frame makes the widget scroll to the last message.
      host.remove();
      scheduleMount();
      return;
    }

    // A popover is positioned against the viewport regardless of its ancestors' styles.
    try {
      host.popover = dialog || isRootTransformed() ? "manual" : null;
      if (host.popover) {
        host.showPopover();
      }
    } catch {}
  };

  // At most once per frame, since the page may keep removing the element.
  const scheduleMount = () => (frame ||= requestAnimationFrame(mount));
  new MutationObserver(scheduleMount).observe(document, {
    subtree: true,
    childList: true,
    attributeFilter: ["open"],
  });
  // A stylesheet may load after the widget.
  addEventListener("load", scheduleMount);
  addEventListener("hashchange", scheduleMount);
  // A router may change the URL without touching the DOM.
  addEventListener("click", scheduleMount, true);

  mount();
}

/** Whether `<html>` has a style that makes fixed elements scroll with the page. */
function isRootTransformed(): boolean {
  const { transform, translate, scale, rotate, perspective, willChange, contain, transformStyle } =
    getComputedStyle(document.documentElement);
  const values = transform + translate + scale + rotate + perspective + willChange + contain + transformStyle;
  return !/^(none|auto|flat)*$/.test(values);
}
