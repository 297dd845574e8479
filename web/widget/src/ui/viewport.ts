/** On phones, the widget fills the area above the keyboard. */

/** Includes the device's size, because phones lay out a page with no viewport tag at 980 px. */
const FULL_SCREEN =
  "(max-width: 480px), (max-height: 420px), (max-device-width: 480px), (max-device-height: 480px)";

export function isFullScreen(): boolean {
  return matchMedia(FULL_SCREEN).matches;
}

/** Mirrors the visual viewport in the `--visible` and `--top` properties. Returns a cleanup function. */
export function trackViewport(element: HTMLElement): (() => void) | undefined {
  const viewport = window.visualViewport;
  if (!viewport) {
    return;
  }
  const measure = () => {
    element.style.setProperty("--visible", `${viewport.height}px`);
    element.style.setProperty("--top", `${viewport.offsetTop}px`);
  };
  measure();
  viewport.addEventListener("resize", measure);
  viewport.addEventListener("scroll", measure);
  return () => {
    viewport.removeEventListener("resize", measure);
    viewport.removeEventListener("scroll", measure);
  };
}
