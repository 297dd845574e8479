/**
 * Refreshes the list of chats opened by link on this phone. The list is server-rendered and works without JavaScript.
 */

/** Refresh interval while the page is visible. */
const POLL_MS = 10_000;
const OK = 200;
/** All links are revoked or expired. */
const UNAUTHORIZED = 401;

/** The server's original HTML, since browser translation modifies the DOM. */
let serverHtml = document.querySelector("main")?.outerHTML;

function refresh() {
  if (document.hidden) {
    return;
  }

  const request = new XMLHttpRequest();
  request.open("GET", "/r/chat?unwatched=true");
  request.responseType = "document";
  request.timeout = POLL_MS;
  request.onload = () => {
    // Keep the current list on any other status.
    if ([OK, UNAUTHORIZED].includes(request.status) && request.response) {
      render(request.response);
    }
  };
  request.send();
}

/** @type {(page: Document) => void} */
function render(page) {
  const current = document.querySelector("main");
  const fresh = page.querySelector("main");
  if (!current || !fresh || fresh.outerHTML === serverHtml) {
    return;
  }

  serverHtml = fresh.outerHTML;
  const focusedHref = document.activeElement?.getAttribute("href");
  current.replaceWith(fresh);
  document.title = page.title;
  if (focusedHref) {
    [...document.links].find((link) => link.getAttribute("href") === focusedHref)?.focus();
  }
}

document.addEventListener("visibilitychange", refresh);
setInterval(refresh, POLL_MS);
