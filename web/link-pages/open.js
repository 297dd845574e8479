/**
 * Submits a link's landing page, in a browser that has opened this recipient's links before.
 *
 * A link works once, so a page that was only preloaded mustn't use it up. Such a page is hidden until it's shown.
 */

function openIfVisible() {
  if (document.hidden) {
    return;
  }

  document.removeEventListener("visibilitychange", openIfVisible);
  document.querySelector("form")?.submit();
}

document.addEventListener("visibilitychange", openIfVisible);
openIfVisible();
