/** The list of the chats that links have opened on a phone, kept up to date. It is made by the server, and works without this. */

/** How often it is read again while somebody looks at it. */
const LOOK_MS = 10_000;
const OK = 200;
/** Every link was withdrawn, or is too old. */
const NOT_OPEN_HERE = 401;

/** As the server sent it: a browser that translates the page changes what is shown. */
let served = document.querySelector("main")?.outerHTML;

function refresh() {
  if (document.hidden) return;
  const request = new XMLHttpRequest();
  request.open("GET", "/r/chat?unwatched=true");
  request.responseType = "document";
  request.timeout = LOOK_MS;
  request.onload = () => {
    // Whatever else it says, the list stays as it is.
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
