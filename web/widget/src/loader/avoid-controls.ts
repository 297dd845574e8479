/** Lifts the button above the site's own fixed controls, such as a Call bar or a cookie banner. */
import { setCssVariable } from "./color.ts";

const CONTROLS = "a,button,input,select,label,iframe,[role=button],[onclick]";
/** Matches the default offset in loader.css. */
const DEFAULT_OFFSET_PX = 20;
const GAP_PX = 12;
/** Measuring forces a layout, so a busy page is checked no more often than this. */
const CHECK_INTERVAL_MS = 250;
/** Where to look under the button, as fractions of its size. */
const SAMPLES = [0.1, 0.5, 0.9];

export function avoidControls(host: HTMLElement, button: HTMLElement): void {
  let lift = 0;
  let isScheduled = false;

  const check = () => {
    isScheduled = false;
    // The open widget is attached to the button, and mustn't move while someone is using it.
    if (button.getAttribute("aria-expanded") === "true") {
      return;
    }

    const style = getComputedStyle(host);
    const hasOffset = ["x", "y"].some((axis) => style.getPropertyValue(`--deskbell-offset-${axis}`));
    lift = hasOffset ? 0 : neededLift(host, button.getBoundingClientRect(), lift);
    setCssVariable(button.parentNode as HTMLElement, "clearance", `${DEFAULT_OFFSET_PX + lift}px`);
  };
  const scheduleCheck = () => {
    if (!isScheduled) {
      setTimeout(check, CHECK_INTERVAL_MS);
    }
    isScheduled = true;
  };

  // Bars often slide in after a delay, or once the page has scrolled.
  for (const type of ["scroll", "resize", "transitionend", "animationend"]) {
    addEventListener(type, scheduleCheck, true);
  }
  new MutationObserver(scheduleCheck).observe(document, { subtree: true, childList: true, attributes: true });
}

/** How far above its default position the button is clear. Returns 0 if it would have to climb too far. */
function neededLift(host: HTMLElement, button: DOMRect, currentLift: number): number {
  const defaultBottom = button.bottom + currentLift;

  // Controls may be stacked, so look again after each move.
  for (let lift = 0; lift < innerHeight / 2;) {
    const bottom = defaultBottom - lift;
    let top = Infinity;
    for (const x of SAMPLES) {
      for (const y of SAMPLES) {
        top = Math.min(top, obstacleTop(host, button.left + x * button.width, bottom - y * button.height));
      }
    }

    if (top === Infinity) {
      return lift;
    }
    lift = Math.max(lift, defaultBottom - top) + GAP_PX;
  }
  return 0;
}

/** The top edge of the fixed control at this point, or of its bar. `Infinity` if there's none. */
function obstacleTop(host: HTMLElement, x: number, y: number): number {
  let element = document.elementsFromPoint(x, y).filter((found) => found !== host)[0];
  if (element?.shadowRoot) {
    element = element.shadowRoot.elementsFromPoint(x, y)[0];
  }
  const control = element?.closest(CONTROLS);
  if (!control) {
    return Infinity;
  }

  let canScroll = false;
  for (let bar: Element | null = control; bar; bar = bar.parentElement) {
    canScroll ||= bar.scrollHeight > bar.clientHeight + GAP_PX;
    const { position, bottom } = getComputedStyle(bar);
    const isPinned = position === "fixed" || (position === "sticky" && bottom !== "auto");
    if (!isPinned) {
      continue;
    }

    // Some pages scroll inside a fixed container. Their links pass under the button like any others.
    const { top } = bar.getBoundingClientRect();
    if (canScroll && top < innerHeight / 4) {
      break;
    }
    return top > innerHeight / 2 ? top : control.getBoundingClientRect().top;
  }
  return Infinity;
}
