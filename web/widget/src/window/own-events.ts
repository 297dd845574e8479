/**
 * Keeps what is done in the chat from the page's shortcuts, focus traps and smooth scrolling. Some of those listen while an
 * event is on its way down, so it is stopped at `window`; what the browser does with it, such as typing, goes on.
 */

const STOPPED = ["keydown", "keypress", "keyup", "focusin", "focusout", "wheel", "touchmove", "paste"];
/** Pages may count these. Focus traps cancel them, which they cannot do here. */
const SHARED = ["mousedown", "touchstart", "click"];
const CANCELLING = ["preventDefault", "stopPropagation", "stopImmediatePropagation"];

export function keepEventsIn(host: HTMLElement): void {
  const stop = (event: Event) => {
    const { type, target, relatedTarget, key, keyCode, shiftKey, isComposing } = event as KeyboardEvent &
      FocusEvent;
    // Some traps take the focus back as it leaves. Other fields of the page are to hear that it does.
    const leavesTrap =
      type === "focusout" && relatedTarget === host && (target as Element).closest("[role*=dialog]");
    if (target !== host && !leavesTrap) return;
    event.stopImmediatePropagation();
    // Safari ends the composing before the Enter that chooses a word, and gives that key the code 229.
    if (type !== "keydown" || isComposing || keyCode === 229) return;
    // This copy does not leave the shadow root. In Firefox a KeyboardEvent would, and would come back here.
    const copy = Object.assign(new Event(type, { bubbles: true, cancelable: true }), { key, shiftKey });
    if (!event.composedPath()[0]?.dispatchEvent(copy)) event.preventDefault();
  };
  const shield = (event: Event) => {
    if (event.target !== host) return;
    const own = event as unknown as Record<string, unknown>;
    for (const method of CANCELLING) own[method] = () => {};
    const arrived = () => {
      for (const method of CANCELLING) delete own[method];
    };
    host.addEventListener(event.type, arrived, { capture: true, once: true });
  };
  for (const type of STOPPED) window.addEventListener(type, stop, true);
  for (const type of SHARED) window.addEventListener(type, shield, true);
}
