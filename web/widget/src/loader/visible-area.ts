/**
 * Keeps the widget on screen, at its normal size, on pages that are wider than a phone.
 *
 * There, fixed elements are positioned against the page's full width and shrink when the browser zooms out. A transform
 * makes `area` their containing block instead. Other pages are left to CSS, which doesn't lag behind scrolling.
 */

/** `host` spans the width that fixed elements are positioned against. */
export function followVisibleArea(host: HTMLElement, area: HTMLElement): void {
  const viewport = window.visualViewport;
  if (!viewport || !window.ResizeObserver) {
    return;
  }

  let left = 0;
  let top = 0;
  const fit = () => {
    const { scale, pageLeft, offsetTop } = viewport;
    // Zooming in past the normal size magnifies the widget along with the page.
    const magnification = Math.max(1, Math.min(scale, document.documentElement.clientWidth / viewport.width));
    const width = viewport.width * magnification;
    const height = viewport.height * magnification;
    const shrinkage = Math.min(1, scale);

    const { x: hostLeft, width: pageWidth } = host.getBoundingClientRect();
    if (pageWidth <= width * shrinkage + 1) {
      area.style.cssText = "";
      return;
    }

    // The viewport's own `offsetLeft` has a different origin on right-to-left pages.
    const offsetLeft = pageLeft - scrollX - hostLeft;
    // Move only as far as needed to cover the screen, so the visitor can pan across a magnified widget.
    left = clamp(left, offsetLeft + viewport.width - width, offsetLeft);
    top = clamp(top, offsetTop + viewport.height - height, offsetTop);

    const cssZoom = pageWidth / host.offsetWidth;
    area.style.cssText =
      `--area-top:0;--area-width:${width * shrinkage}px;--area-height:${height * shrinkage}px;` +
      `transform:scale(${1 / cssZoom}) translate(${left}px,${top}px) scale(${1 / shrinkage})`;
  };

  viewport.addEventListener("resize", fit);
  viewport.addEventListener("scroll", fit);
  new ResizeObserver(fit).observe(host);
}

function clamp(value: number, min: number, max: number): number {
  return Math.max(min, Math.min(value, max));
}
