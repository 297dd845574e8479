/** Detects whether someone is at the device. */

const IDLE_AFTER_MS = 120_000;
/** Not `scroll`, which a new message also causes. */
const INPUT_EVENTS = ["pointermove", "pointerdown", "keydown", "wheel", "click"];

/** Returns a function that says whether they were active recently. Calls `onReturn` when they come back. */
export function trackActivity(onReturn: () => void): () => boolean {
  // A page can reload by itself, so loading counts only if it follows a click, such as on the chat button.
  let activeAt = navigator.userActivation?.isActive ? Date.now() : 0;
  const isRecent = () => Date.now() - activeAt < IDLE_AFTER_MS;

  const record = () => {
    const wasIdle = !isRecent();
    activeAt = Date.now();
    if (wasIdle) {
      onReturn();
    }
  };
  for (const type of INPUT_EVENTS) {
    window.addEventListener(type, record, { capture: true, passive: true });
  }
  document.addEventListener("visibilitychange", record);

  // A touch screen locks by itself when it's left alone.
  return () => isRecent() || matchMedia("(pointer: coarse)").matches;
}
