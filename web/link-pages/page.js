/**
 * Live updates for the chat page opened from an SMS link. The page is server-rendered and works without JavaScript.
 * Updates refetch the same page, so the markup is defined in one place.
 */

const RECONNECT_MIN_MS = 1_000;
const RECONNECT_MAX_MS = 30_000;
/** Fallback refresh interval, in case a socket event is missed. */
const POLL_MS = 30_000;
/** Refresh interval while a reply is being delivered, and retry interval for an unsent reply. */
const FAST_POLL_MS = 5_000;
/** The link is revoked or expired. */
const CLOSE_UNAUTHORIZED = 4401;
/** The same, or the chat was deleted. */
const HTTP_UNAUTHORIZED = 401;
/** The user counts as viewing the page for this long after any input. */
const IDLE_AFTER_MS = 20_000;
const TYPING_THROTTLE_MS = 3_000;
const TYPING_TIMEOUT_MS = 5_000;

const OFFLINE_NOTICE = "Not sent yet. We'll send it when the connection is back.";
const EDITED_NOTICE = "Not sent yet. Tap Send when you're ready.";
const NOTE_OFFLINE_NOTICE = "Not saved. Check your connection and try again.";

/** @type {<E extends Element>(selector: string, kind: new () => E) => E} */
function find(selector, kind) {
  const found = document.querySelector(selector);
  if (found instanceof kind) {
    return found;
  }
  throw new Error(`element not found: ${selector}`);
}

const form = find("#answer", HTMLFormElement);
const field = find("#body", HTMLTextAreaElement);
const messageId = find("#answer [name=client_message_id]", HTMLInputElement);
const noteForm = find("#note form", HTMLFormElement);
const noteField = find("#note-text", HTMLTextAreaElement);
const notice = find("#notice", HTMLParagraphElement);
const thread = find("#thread", HTMLDivElement);
const chat = new URL(form.action).pathname.replace(/\/\w+$/, "");
const draftKey = `answer ${chat.split("/").at(-1)}`;
const unsentKey = `unsent ${draftKey}`;

/** @type {WebSocket | undefined} */
let socket;
let reconnectMs = RECONNECT_MIN_MS;
let isStale = false;
let isSending = false;
/** The reply that's being sent. It leaves the field meanwhile, so that what's typed next is a new message. */
let sendingText = "";
let typedAt = 0;
let lastActiveAt = Date.now();
/** Whether the reply in the field is waiting for a connection. */
let unsent = false;
/** The server's original HTML for each live section, since browser translation modifies the DOM. */
const serverHtml = new Map(
  [...document.querySelectorAll("[data-live]")].map((part) => [part.id, part.outerHTML]),
);
/** @type {ReturnType<typeof setTimeout> | undefined} */
let typingTimer;
/** @type {import("./files.js").Files | undefined} */
let files;

/**
 * Fetches a page as an inert document, so its scripts don't run.
 * @type {(method: string, url: string, body?: URLSearchParams) => Promise<Document>}
 */
function fetchPage(method, url, body) {
  return new Promise((resolve, reject) => {
    const request = new XMLHttpRequest();
    request.open(method, url);
    request.responseType = "document";
    request.timeout = POLL_MS;
    request.onloadend = () => {
      if (request.status === HTTP_UNAUTHORIZED) {
        clearChat();
      }

      const hasPage = request.status >= 200 && request.status < 500 && request.response;
      if (hasPage) {
        resolve(request.response);
      } else {
        reject(new Error("request failed"));
      }
    };
    request.send(body);
  });
}

/**
 * Updates the live sections from a fetched page. Returns false if it isn't a chat page.
 * @type {(page: Document) => boolean}
 */
function render(page) {
  const isChat = page.querySelector("#answer") !== null;
  if (!isChat) {
    const errorLines = [...page.querySelectorAll("main h1, main p")]
      .slice(0, 3)
      .map((text) => text.textContent);
    showNotice(errorLines.join(". ").replaceAll("..", "."), true);
    return false;
  }

  document.title = page.title;

  const height = thread.scrollHeight;
  const openDetails = [...document.querySelectorAll("details[open]")];
  const startedPlayers = [...thread.querySelectorAll("audio"), ...thread.querySelectorAll("video")].filter(
    ({ played }) => played.length,
  );

  for (const [id, before] of serverHtml) {
    const fresh = page.getElementById(id);
    if (!fresh || fresh.outerHTML === before) {
      continue;
    }
    serverHtml.set(id, fresh.outerHTML);
    // Chromium fails to load audio in an inert document and doesn't retry when it is moved, so insert a copy.
    document.getElementById(id)?.replaceWith(document.importNode(fresh, true));
  }

  for (const { id } of openDetails) {
    document.getElementById(id)?.setAttribute("open", "");
  }
  // Preserve playback.
  for (const player of startedPlayers) {
    if (!player.isConnected) {
      document.getElementById(player.id)?.replaceWith(player);
    }
  }
  files?.syncUploads();

  // `scrollTop` is measured from the bottom. Keep the position if the user has scrolled up.
  if (thread.scrollTop < 0) {
    thread.scrollTop -= thread.scrollHeight - height;
  }
  return true;
}

/** Takes the customer's words and details off the screen. The draft stays, and a new link brings the rest back. */
function clearChat() {
  for (const id of serverHtml.keys()) {
    serverHtml.set(id, "");
    document.getElementById(id)?.replaceWith(Object.assign(document.createElement("div"), { id }));
  }
  const back = Object.assign(document.createElement("a"), { href: "/r/chat", textContent: "All chats" });
  document.getElementById("messages")?.append(back);
  document.title = "Chat unavailable";
  field.placeholder = "";
}

/** @type {(text: string, isError?: boolean) => void} */
function showNotice(text, isError = false) {
  clearTimeout(typingTimer);
  notice.textContent = text;
  notice.classList.toggle("wrong", isError);
}

async function refresh() {
  // Fetching marks messages as seen, so wait until the page is visible.
  isStale = document.hidden || isSending;
  if (document.hidden && !document.title.startsWith("• ")) {
    document.title = `• ${document.title}`;
  }

  if (isStale) {
    return;
  }
  await fetchPage("GET", isActive() ? chat : `${chat}?unwatched=true`).then(render, () => undefined);
}

function isActive() {
  return Date.now() - lastActiveAt < IDLE_AFTER_MS;
}

/** Refreshes when the user returns from idle, marking messages as seen. */
function recordActivity() {
  const wasActive = isActive();
  lastActiveAt = Date.now();
  if (!wasActive) {
    void refresh();
  }
}

function connect() {
  const url = new URL(`${chat}/live`, location.href);
  url.protocol = url.protocol.replace("http", "ws");
  socket = new WebSocket(url);

  socket.onopen = () => {
    reconnectMs = RECONNECT_MIN_MS;
    if (unsent) {
      void send();
    } else {
      void refresh();
    }
  };

  socket.onmessage = ({ data }) => {
    const { type, author } = JSON.parse(data);
    if (type !== "typing") {
      void refresh();
    }

    if (notice.classList.contains("wrong") || isSending) {
      return;
    }
    if (type === "message") {
      showNotice("");
    } else if (type === "typing" && author === "visitor") {
      showNotice(`${thread.dataset.customer} is typing…`);
      typingTimer = setTimeout(() => showNotice(""), TYPING_TIMEOUT_MS);
    }
  };

  socket.onclose = ({ code }) => {
    // Reconnecting won't help. Refresh to show the reason.
    if (code === CLOSE_UNAUTHORIZED) {
      return void refresh();
    }

    setTimeout(connect, reconnectMs * (0.5 + Math.random()));
    reconnectMs = Math.min(reconnectMs * 2, RECONNECT_MAX_MS);
  };
}

async function send() {
  // A reply restored after a reload may have attachments.
  if (unsent) {
    await filesLoaded;
  }
  const attachments = (await files?.getMetadata()) ?? [];
  const isEmpty = !field.value.trim() && attachments.length === 0;
  if (isSending || isEmpty) {
    return;
  }

  isSending = true;
  sendingText = field.value;
  field.value = "";
  if (!unsent) {
    showNotice("Sending…");
  }
  unsent = false;
  form.ariaBusy = "true";

  try {
    const params = new URLSearchParams({ client_message_id: messageId.value, body: sendingText });
    if (attachments.length) {
      params.set("files", JSON.stringify(attachments));
    }

    const page = await fetchPage("POST", `${chat}/reply`, params);
    if (!render(page)) {
      return;
    }

    const error = page.querySelector("#notice")?.textContent ?? "";
    showNotice(error, error !== "");
    messageId.value = page.querySelector("#answer [name=client_message_id]")?.getAttribute("value") ?? "";
    if (error) {
      return;
    }

    sendingText = "";
    thread.scrollTop = 0;
  } catch {
    // Retry with the same ID, so the reply isn't duplicated if it did arrive.
    unsent = field.value === "";
    showNotice(unsent ? OFFLINE_NOTICE : EDITED_NOTICE, true);
  } finally {
    // A reply that wasn't stored goes back into the field.
    if (sendingText) {
      field.value = joinText(sendingText, field.value);
    }
    sendingText = "";
    isSending = false;
    form.ariaBusy = "false";
    saveDraft();
    if (isStale) {
      void refresh();
    }
  }
}

async function loadFiles() {
  const chooser = document.querySelector("#chooser");
  if (!(chooser instanceof HTMLInputElement)) {
    return;
  }

  /** @type {typeof import("./files.js")} */
  const { Files } = await import(new URL("/assets/link-pages/files.js", location.href).href);
  files = new Files({ chat: chat.split("/").at(-1) ?? "", chooser, say: showNotice, changed: onDraftChange });
}

/** @type {(first: string, second: string) => string} */
function joinText(first, second) {
  return first && second ? `${first.trimEnd()} ${second}` : first || second;
}

function saveDraft() {
  const draft = joinText(sendingText, field.value);
  // Storage may be blocked.
  try {
    if (draft) {
      localStorage.setItem(draftKey, draft);
    } else {
      localStorage.removeItem(draftKey);
    }

    if (unsent) {
      localStorage.setItem(unsentKey, messageId.value);
    } else {
      localStorage.removeItem(unsentKey);
    }
  } catch {}
}

/** Phones may discard a page that's in the background. */
function restoreDraft() {
  try {
    field.value ||= localStorage.getItem(draftKey) ?? "";
    const id = localStorage.getItem(unsentKey);
    unsent = id !== null;
    if (id) {
      messageId.value = id;
    }
  } catch {}
}

function onDraftChange() {
  if (unsent) {
    showNotice(EDITED_NOTICE, true);
  }
  unsent = false;
  saveDraft();
}

function closeMenu() {
  document.getElementById("more")?.removeAttribute("open");
}

function retryUnsent() {
  if (unsent) {
    void send();
  }
}

form.addEventListener("submit", (event) => {
  // files.js hasn't loaded, so let the browser submit the files natively.
  if (new FormData(form).getAll("file").some((file) => file instanceof File && file.size)) {
    return;
  }

  event.preventDefault();
  // Keep focus in the field so the phone's keyboard stays open.
  field.focus();

  const button = event.submitter;
  if (button instanceof HTMLButtonElement && button.name === "quick_reply") {
    const isRepeatedTap = field.value.trimEnd().endsWith(button.value);
    if (!isRepeatedTap) {
      field.value = joinText(field.value, button.value);
    }
    closeMenu();
    onDraftChange();
  } else {
    void send();
  }
});

// Without the script, a failed request would replace the page, and lose the note.
noteForm.addEventListener("submit", async (event) => {
  event.preventDefault();
  const id = find("#note [name=client_note_id]", HTMLInputElement);
  const params = new URLSearchParams({ client_note_id: id.value, note: noteField.value });
  const page = await fetchPage("POST", noteForm.action, params).catch(() => undefined);

  const nextId = page?.querySelector("[name=client_note_id]")?.getAttribute("value");
  if (!page || !nextId) {
    noteField.setCustomValidity(page?.querySelector("main p")?.textContent ?? NOTE_OFFLINE_NOTICE);
    noteField.reportValidity();
    noteField.setCustomValidity("");
    return;
  }

  id.value = nextId;
  noteField.value = "";
  find("#note", HTMLDetailsElement).open = false;
  render(page);
});

field.addEventListener("input", () => {
  onDraftChange();
  if (Date.now() - typedAt < TYPING_THROTTLE_MS || socket?.readyState !== WebSocket.OPEN) {
    return;
  }

  typedAt = Date.now();
  socket.send("typing");
});

// Prefill `sms:` links with the draft.
document.addEventListener("click", ({ target }) => {
  if (!(target instanceof HTMLAnchorElement) || target.protocol !== "sms:") {
    return;
  }
  target.search = field.value && `?body=${encodeURIComponent(field.value)}`;
});

// Ask how a call went, for when the user comes back from the dialer.
document.addEventListener("click", ({ target }) => {
  if (target instanceof Element && target.closest("a[href^='tel:']")) {
    find("#called", HTMLDetailsElement).open = true;
  }
});

// The menu covers the chat, so close it on an outside click.
document.addEventListener("click", ({ target }) => {
  if (target instanceof Element && !target.closest("#more")) {
    closeMenu();
  }
});

document.addEventListener("visibilitychange", () => {
  if (document.hidden) {
    return;
  }
  lastActiveAt = Date.now();
  void refresh();
});
for (const eventType of ["pointermove", "pointerdown", "keydown", "scroll"]) {
  document.addEventListener(eventType, recordActivity, { capture: true, passive: true });
}

// This page may be the response to a form, which a reload would submit again.
history.replaceState(null, "", chat);
find("#refresh", HTMLParagraphElement).hidden = true;
// If this fails, the plain file input still works.
const filesLoaded = loadFiles().catch(() => undefined);
restoreDraft();
retryUnsent();
addEventListener("online", retryUnsent);
setInterval(retryUnsent, FAST_POLL_MS);
setInterval(() => void refresh(), POLL_MS);
setInterval(() => {
  if (!document.hidden && document.querySelector("[data-moving]")) {
    void refresh();
  }
}, FAST_POLL_MS);
connect();
