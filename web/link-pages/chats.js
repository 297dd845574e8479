/**
 * Refreshes the list of chats opened by link on this phone. The list is server-rendered and works without JavaScript.
 */

/** Refresh interval while the page is visible. */
const LOOK_MS = 10_000;
const OK = 200;
/** All links are revoked or expired. */
const NOT_OPEN_HERE = 401;

/** The server's original HTML, since browser translation modifies the DOM. */
let served = document.querySelector("main")?.outerHTML;

function refresh() {
  if (document.hidden) return;
  const request = new XMLHttpRequest();
  request.open("GET", "/r/chat?unwatched=true");
  request.responseType = "document";
  request.timeout = LOOK_MS;
  request.onload = () => {
    // Keep the current list on any other status.
    if ([OK, NOT_OPEN_HERE].includes(request.status) && request.response) show(request.response);
  };
  request.send();
}

/** @type {(page: Document) => void} */
function show(page) {
  const [known, fresh] = [document.querySelector("main"), page.querySelector("main")];
  if (!known || !fresh || fresh.outerHTML === served) return;
  served = fresh.outerHTML;
  const chosen = document.activeElement?.getAttribute("href");
  known.replaceWith(fresh);
  document.title = page.title;
  if (chosen) [...document.links].find((link) => link.getAttribute("href") === chosen)?.focus();
}

document.addEventListener("visibilitychange", refresh);
setInterval(refresh, LOOK_MS);
