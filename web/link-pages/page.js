/**
 * The chat that the link in an SMS opens, kept up to date. The page is made by the server and works without this; whatever
 * is new is read from the same page again, so there is one place that says how a chat looks.
 */

const RECONNECT_MIN_MS = 1_000;
const RECONNECT_MAX_MS = 30_000;
/** How often the page is read again in case nothing was said of a change. */
const LOOK_MS = 30_000;
/** The same while an answer is on its way to the customer; and how often one that was not sent is tried. */
const FOLLOW_MS = 5_000;
/** The link was withdrawn, or is too old. */
const NOT_OPEN_HERE = 4401;
/** Somebody who has touched the page within this time is looking at it. */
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
/** Where this chat is; a page that answers a form stands elsewhere. */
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
/** Whether what stands in the field waits for a connection. */
let unsent = false;
/** The live parts as the server sent them: a browser that translates the page changes what is shown. */
const served = new Map(
  [...document.querySelectorAll("[data-live]")].map((part) => [part.id, part.outerHTML]),
);
/** @type {ReturnType<typeof setTimeout> | undefined} */
let typingEnds;
/** @type {import("./files.js").Files | undefined} */
let files;

/**
 * Reads a page of ours; browsers run no script of such a document.
 * @type {(method: string, address: string, body?: URLSearchParams) => Promise<Document>}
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
 * Shows what another page of the chat says. False when it is no page of the chat.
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
  // What is being played goes on.
  for (const player of heard)
    if (!player.isConnected) document.getElementById(player.id)?.replaceWith(player);
  files?.show();
  // It counts from below: who reads further up goes on reading there.
  if (thread.scrollTop < 0) thread.scrollTop -= thread.scrollHeight - height;
  return true;
}

/** @type {(text: string, isProblem?: boolean) => void} */
function say(text, isProblem = false) {
  clearTimeout(typingEnds);
  notice.textContent = text;
  notice.classList.toggle("wrong", isProblem);
}

async function refresh() {
  // What is read counts as seen, so it waits until somebody looks.
  isStale = document.hidden || isSending;
  if (document.hidden && !document.title.startsWith("• ")) document.title = `• ${document.title}`;
  if (isStale) return;
  await read("GET", isWatched() ? chat : `${chat}?unwatched=true`).then(show, () => undefined);
}

function isWatched() {
  return Date.now() - usedAt < WATCHED_MS;
}

/** Whoever comes back sees what is there. */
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
    // The page says why, and coming back does not help.
    if (code === NOT_OPEN_HERE) return void refresh();
    setTimeout(connect, reconnectMs * (0.5 + Math.random()));
    reconnectMs = Math.min(reconnectMs * 2, RECONNECT_MAX_MS);
  };
}

async function send() {
  // An answer from before a reload may have files.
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
    // With the same id: should it have arrived after all, it is not sent twice.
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
  // Browsers may keep nothing for this site.
  try {
    if (field.value) localStorage.setItem(draftKey, field.value);
    else localStorage.removeItem(draftKey);
    if (unsent) localStorage.setItem(unsentKey, messageId.value);
    else localStorage.removeItem(unsentKey);
  } catch {}
}

/** A phone may have dropped the page while it waited in a pocket. */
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
  // The script for files has not loaded, so the browser sends them.
  if (new FormData(form).getAll("file").some((file) => file instanceof File && file.size)) return;
  event.preventDefault();
  // Not the button: a phone would close its keyboard.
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

// What was written goes along into a text of one's own.
document.addEventListener("click", ({ target }) => {
  if (!(target instanceof HTMLAnchorElement) || target.protocol !== "sms:") return;
  target.search = field.value && `?body=${encodeURIComponent(field.value)}`;
});

// The menu lies over the chat, so whoever turns to that is done with it.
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
// Without it the field for photos stays, which needs no script.
const filesLoaded = loadFiles().catch(() => undefined);
takeUpDraft();
sendUnsent();
addEventListener("online", sendUnsent);
setInterval(sendUnsent, FOLLOW_MS);
setInterval(() => void refresh(), LOOK_MS);
setInterval(() => !document.hidden && document.querySelector("[data-moving]") && refresh(), FOLLOW_MS);
connect();
