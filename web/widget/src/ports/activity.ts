/** Detects whether someone is at the device. */

/** Not `scroll`, which a new message also causes. */
const INPUT_EVENTS = ["pointermove", "pointerdown", "keydown", "wheel", "click"];

/** Calls back whenever someone uses the page, or returns to its tab. */
export function onInput(callback: () => void): void {
  for (const type of INPUT_EVENTS) {
    window.addEventListener(type, callback, { capture: true, passive: true });
  }
  document.addEventListener("visibilitychange", () => document.hidden || callback());
}

/** Whether a click or key press just happened, such as on the chat button. A page can also reload by itself. */
export const followsInput = () => !!navigator.userActivation?.isActive;

/** A touch screen locks when it's left alone, so a visible page has a reader. */
export const isTouchScreen = () => matchMedia("(pointer: coarse)").matches;
