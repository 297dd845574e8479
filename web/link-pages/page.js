/**
 * Live updates for the chat page opened from an SMS link. The page is server-rendered and works without JavaScript.
 * Updates refetch the same page, so the markup is defined in one place.
 */

const RECONNECT_MIN_MS = 1_000;
const RECONNECT_MAX_MS = 30_000;
/** Fallback refresh interval, in case a socket event is missed. */
const LOOK_MS = 30_000;
/** Refresh interval while a reply is being delivered, and retry interval for an unsent reply. */
const FOLLOW_MS = 5_000;
/** The link is revoked or expired. */
const NOT_OPEN_HERE = 4401;
/** The user counts as viewing the page for this long after any input. */
const WATCHED_MS = 20_000;
const TYPING_EVERY_MS = 3_000;
const TYPING_LASTS_MS = 5_000;

const UNSENT = "Not sent yet. We'll send it when the connection is back.";
const CHANGED = "Not sent yet. Tap Send when you're ready.";

/** @type {<E extends Element>(selector: string, kind: new () => E) => E} */
function find(selector, kind) {
  const found = document.querySelector(selector);
  if (found instanceof kind) return found;
  throw new Error(`element not found: ${selector}`);
}

const form = find("#answer", HTMLFormElement);
const field = find("#body", HTMLTextAreaElement);
const messageId = find("#answer [name=client_message_id]", HTMLInputElement);
const notice = find("#notice", HTMLParagraphElement);
const thread = find("#thread", HTMLDivElement);
/** The chat's path. `location` differs after a form post. */
const chat = new URL(form.action).pathname.replace(/\/\w+$/, "");
const draftKey = `answer ${chat.split("/").at(-1)}`;
const unsentKey = `unsent ${draftKey}`;

/** @type {WebSocket | undefined} */
let socket;
let reconnectMs = RECONNECT_MIN_MS;
let isStale = false;
let isSending = false;
let typedAt = 0;
let usedAt = Date.now();
/** Whether the reply in the field is waiting for a connection. */
let unsent = false;
/** The server's original HTML for each live section, since browser translation modifies the DOM. */
const served = new Map(
  [...document.querySelectorAll("[data-live]")].map((part) => [part.id, part.outerHTML]),
);
/** @type {ReturnType<typeof setTimeout> | undefined} */
let typingEnds;
/** @type {import("./files.js").Files | undefined} */
let files;

/**
 * Fetches a page as an inert document, so its scripts don't run.
 * @type {(method: string, url: string, body?: URLSearchParams) => Promise<Document>}
 */
function read(method, address, body) {
  return new Promise((resolve, reject) => {
    const request = new XMLHttpRequest();
    request.open(method, address);
    request.responseType = "document";
    request.timeout = LOOK_MS;
    request.onloadend = () =>
      request.status >= 200 && request.status < 500 && request.response
        ? resolve(request.response)
        : reject(new Error("request failed"));
    request.send(body);
  });
}

/**
 * Updates the live sections from a fetched page. Returns false if it isn't a chat page.
 * @type {(page: Document) => boolean}
 */
function show(page) {
  const isChat = page.querySelector("#answer") !== null;
  if (!isChat) {
    const why = [...page.querySelectorAll("main h1, main p")].slice(0, 3).map((text) => text.textContent);
    say(why.join(". ").replaceAll("..", "."), true);
    return false;
  }
  document.title = page.title;
  const height = thread.scrollHeight;
  const unfolded = [...document.querySelectorAll("details[open]")];
  const heard = [...thread.querySelectorAll("audio")].filter(({ played }) => played.length);
  for (const [id, before] of served) {
    const fresh = page.getElementById(id);
    if (!fresh || fresh.outerHTML === before) continue;
    served.set(id, fresh.outerHTML);
    // Chromium fails to load audio in an inert document and doesn't retry when it is moved, so insert a copy.
    document.getElementById(id)?.replaceWith(document.importNode(fresh, true));
  }
  for (const { id } of unfolded) document.getElementById(id)?.setAttribute("open", "");
  // Preserve audio playback.
  for (const player of heard)
    if (!player.isConnected) document.getElementById(player.id)?.replaceWith(player);
  files?.show();
  // `scrollTop` is measured from the bottom. Keep the position if the user has scrolled up.
  if (thread.scrollTop < 0) thread.scrollTop -= thread.scrollHeight - height;
  return true;
}

/** @type {(text: string, isError?: boolean) => void} */
function say(text, isProblem = false) {
  clearTimeout(typingEnds);
  notice.textContent = text;
  notice.classList.toggle("wrong", isProblem);
}

async function refresh() {
  // Fetching marks messages as seen, so wait until the page is visible.
  isStale = document.hidden || isSending;
  if (document.hidden && !document.title.startsWith("• ")) document.title = `• ${document.title}`;
  if (isStale) return;
  await read("GET", isWatched() ? chat : `${chat}?unwatched=true`).then(show, () => undefined);
}

function isWatched() {
  return Date.now() - usedAt < WATCHED_MS;
}

/** Refreshes when the user returns from idle, marking messages as seen. */
function use() {
  const wasWatched = isWatched();
  usedAt = Date.now();
  if (!wasWatched) void refresh();
}

function connect() {
  const address = new URL(`${chat}/live`, location.href);
  address.protocol = address.protocol.replace("http", "ws");
  socket = new WebSocket(address);
  socket.onopen = () => {
    reconnectMs = RECONNECT_MIN_MS;
    if (unsent) void send();
    else void refresh();
  };
  socket.onmessage = ({ data }) => {
    const { type, author } = JSON.parse(data);
    if (type !== "typing") void refresh();
    if (notice.classList.contains("wrong") || isSending) return;
    if (type === "message") say("");
    else if (type === "typing" && author === "visitor") {
      say(`${thread.dataset.customer} is typing…`);
      typingEnds = setTimeout(() => say(""), TYPING_LASTS_MS);
    }
  };
  socket.onclose = ({ code }) => {
    // Reconnecting won't help. Refresh to show the reason.
    if (code === NOT_OPEN_HERE) return void refresh();
    setTimeout(connect, reconnectMs * (0.5 + Math.random()));
    reconnectMs = Math.min(reconnectMs * 2, RECONNECT_MAX_MS);
  };
}

async function send() {
  // A reply restored after a reload may have attachments.
  if (unsent) await filesLoaded;
  const announced = (await files?.announced()) ?? [];
  if (isSending || !(field.value.trim() || announced.length)) return;
  isSending = true;
  const text = field.value;
  if (!unsent) say("Sending…");
  unsent = false;
  form.ariaBusy = "true";
  try {
    const answer = new URLSearchParams({ client_message_id: messageId.value, body: text });
    if (announced.length) answer.set("files", JSON.stringify(announced));
    const page = await read("POST", `${chat}/reply`, answer);
    if (!show(page)) return;
    const wrong = page.querySelector("#notice")?.textContent ?? "";
    say(wrong, wrong !== "");
    messageId.value = page.querySelector("#answer [name=client_message_id]")?.getAttribute("value") ?? "";
    if (wrong) return;
    if (field.value === text) field.value = "";
    thread.scrollTop = 0;
  } catch {
    // Retry with the same ID, so the reply isn't duplicated if it did arrive.
    unsent = field.value === text;
    say(unsent ? UNSENT : CHANGED, true);
  } finally {
    isSending = false;
    form.ariaBusy = "false";
    keepDraft();
    if (isStale) void refresh();
  }
}

async function loadFiles() {
  const chooser = document.querySelector("#chooser");
  if (!(chooser instanceof HTMLInputElement)) return;
  /** @type {typeof import("./files.js")} */
  const { Files } = await import(new URL("/assets/link-pages/files.js", location.href).href);
  files = new Files({ chat: chat.split("/").at(-1) ?? "", chooser, say, changed });
}

function keepDraft() {
  // Storage may be blocked.
  try {
    if (field.value) localStorage.setItem(draftKey, field.value);
    else localStorage.removeItem(draftKey);
    if (unsent) localStorage.setItem(unsentKey, messageId.value);
    else localStorage.removeItem(unsentKey);
  } catch {}
}

/** Phones may discard a page that's in the background. */
function takeUpDraft() {
  try {
    field.value ||= localStorage.getItem(draftKey) ?? "";
    const id = localStorage.getItem(unsentKey);
    unsent = id !== null;
    if (id) messageId.value = id;
  } catch {}
}

function changed() {
  if (unsent) say(CHANGED, true);
  unsent = false;
  keepDraft();
}

function sendUnsent() {
  if (unsent) void send();
}

form.addEventListener("submit", (event) => {
  // files.js hasn't loaded, so let the browser submit the files natively.
  if (new FormData(form).getAll("file").some((file) => file instanceof File && file.size)) return;
  event.preventDefault();
  // Keep focus in the field so the phone's keyboard stays open.
  field.focus();
  const button = event.submitter;
  if (button instanceof HTMLButtonElement && button.name === "quick_reply") {
    field.value = [field.value.trimEnd(), button.value].filter(Boolean).join(" ");
    changed();
  } else void send();
});

field.addEventListener("input", () => {
  changed();
  if (Date.now() - typedAt < TYPING_EVERY_MS || socket?.readyState !== WebSocket.OPEN) return;
  typedAt = Date.now();
  socket.send("typing");
});

// Prefill `sms:` links with the draft.
document.addEventListener("click", ({ target }) => {
  if (!(target instanceof HTMLAnchorElement) || target.protocol !== "sms:") return;
  target.search = field.value && `?body=${encodeURIComponent(field.value)}`;
});

// The menu covers the chat, so close it on an outside click.
document.addEventListener("click", ({ target }) => {
  if (target instanceof Element && !target.closest("#more")) find("#more", HTMLDetailsElement).open = false;
});

document.addEventListener("visibilitychange", () => {
  if (document.hidden) return;
  usedAt = Date.now();
  void refresh();
});
for (const sign of ["pointermove", "pointerdown", "keydown", "scroll"]) {
  document.addEventListener(sign, use, { capture: true, passive: true });
}

find("#refresh", HTMLParagraphElement).hidden = true;
// If this fails, the plain file input still works.
const filesLoaded = loadFiles().catch(() => undefined);
takeUpDraft();
sendUnsent();
addEventListener("online", sendUnsent);
setInterval(sendUnsent, FOLLOW_MS);
setInterval(() => void refresh(), LOOK_MS);
setInterval(() => !document.hidden && document.querySelector("[data-moving]") && refresh(), FOLLOW_MS);
connect();
