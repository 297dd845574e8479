/**
 * Hides widget events from the host page's shortcuts, focus traps, and smooth scrolling. Some listen in the capture
 * phase, so events are stopped at `window`. Default actions such as typing still work.
 */

const STOPPED_EVENTS = ["keydown", "keypress", "keyup", "focusin", "focusout", "wheel", "touchmove", "paste"];
/** Pages can observe these for analytics, but their focus traps can't cancel them. */
const SHARED_EVENTS = ["mousedown", "touchstart", "click"];
const CANCEL_METHODS = ["preventDefault", "stopPropagation", "stopImmediatePropagation"];

export function isolateEvents(host: HTMLElement): void {
  const stop = (event: Event) => {
    const { type, target, relatedTarget, key, keyCode, shiftKey, isComposing } = event as KeyboardEvent &
      FocusEvent;
    // Some traps reclaim focus on `focusout`. Fields outside dialogs still need the event.
    const leavesTrap =
      type === "focusout" && relatedTarget === host && (target as Element).closest("[role*=dialog]");
    if (target !== host && !leavesTrap) {
      return;
    }

    event.stopImmediatePropagation();
    // Safari ends IME composition before the confirming Enter, which has key code 229.
    if (type !== "keydown" || isComposing || keyCode === 229) {
      return;
    }

    // A CustomEvent stays in the shadow root. In Firefox, a KeyboardEvent would escape and loop back here.
    // MooTools replaces the plain `Event` constructor.
    const copy = Object.assign(new CustomEvent(type, { bubbles: true, cancelable: true }), { key, shiftKey });
    if (!event.composedPath()[0]?.dispatchEvent(copy)) {
      event.preventDefault();
    }
  };

  const preventCancel = (event: Event) => {
    if (event.target !== host) {
      return;
    }

    const patched = event as unknown as Record<string, unknown>;
    for (const method of CANCEL_METHODS) {
      patched[method] = () => {};
    }

    const restore = () => {
      for (const method of CANCEL_METHODS) {
        delete patched[method];
      }
    };
    host.addEventListener(event.type, restore, { capture: true, once: true });
  };

  for (const type of STOPPED_EVENTS) {
    window.addEventListener(type, stop, true);
  }
  for (const type of SHARED_EVENTS) {
    window.addEventListener(type, preventCancel, true);
  }
}
