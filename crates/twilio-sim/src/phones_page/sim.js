// Refreshes the simulated phones, sends texts, and places and answers calls. Refreshing preserves typed input.
"use strict";

const POLL_MS = 1000;

const another = document.querySelector("#another form");
const threadOf = ({ dataset }) => dataset.call ?? `${dataset.number} ${dataset.company}`;

async function refresh() {
  const answer = await fetch("/phones");
  if (!answer.ok) return;
  const page = new DOMParser().parseFromString(await answer.text(), "text/html");
  const fresh = page.getElementById("phones");
  const shown = document.getElementById("phones");
  another.elements.to.defaultValue = fresh.dataset.firstCompany;
  if (fresh.innerHTML === shown.dataset.seen) return;
  shown.dataset.seen = fresh.innerHTML;
  const known = new Map([...shown.querySelectorAll(".phone")].map((phone) => [threadOf(phone), phone]));
  const phones = [...fresh.querySelectorAll(".phone")];
  for (const none of shown.querySelectorAll(".none")) none.hidden = phones.length > 0;
  phones.forEach((phone, place) => {
    const old = known.get(threadOf(phone));
    known.delete(threadOf(phone));
    if (old) updateList(old.querySelector("ol"), phone.querySelector("ol"));
    else shown.insertBefore(phone, shown.querySelectorAll(".phone")[place] ?? null);
  });
  for (const gone of known.values()) gone.remove();
}

function updateList(shown, fresh) {
  if (shown.innerHTML === fresh.innerHTML) return;
  const atEnd = shown.scrollHeight - shown.scrollTop - shown.clientHeight < 40;
  shown.replaceChildren(...fresh.children);
  if (atEnd) shown.scrollTop = shown.scrollHeight;
}

async function asMedia(file) {
  const reader = new FileReader();
  reader.readAsDataURL(file);
  await new Promise((resolve) => reader.addEventListener("loadend", resolve));
  return { content_type: file.type, bytes: reader.result.split(",")[1] };
}

function post(path, body) {
  return fetch(`/control/${path}`, { method: "POST", headers: { "Content-Type": "application/json" }, body });
}

async function send(form, isCall) {
  const input = form.elements.body;
  const thread = form.closest(".phone")?.dataset;
  const typed = (name) => form.elements[name].value.replace(/[\s().-]/g, "");
  const from = thread?.number ?? typed("from");
  const to = thread?.company ?? typed("to");
  const media = await Promise.all([...(form.elements.media?.files ?? [])].map(asMedia));
  if (!isCall && !input.value && !media.length) return;
  const answer = await (isCall
    ? post("calls", JSON.stringify({ from, to }))
    : post("inbound", JSON.stringify({ from, to, body: input.value, media })));
  if (answer.ok) for (const field of [input, form.elements.media ?? input]) field.value = "";
  if (!thread) form.querySelector("output").value = answer.ok ? "" : (await answer.json()).error;
  await refresh();
}

async function actOnCall(control, action) {
  await post(`calls/${control.closest(".call").dataset.call}`, action);
  await refresh();
}

document.addEventListener("submit", (event) => {
  event.preventDefault();
  const { target: form, submitter } = event;
  const { speech } = form.elements;
  const sent = speech
    ? actOnCall(form, JSON.stringify({ say: speech.value }))
    : send(form, submitter?.name === "call");
  sent.catch(() => {});
});

document.addEventListener("click", ({ target }) => {
  if (target.matches(".call button[value]")) actOnCall(target, target.value).catch(() => {});
});

async function poll() {
  // Keep polling while the simulator restarts.
  if (!document.hidden) await refresh().catch(() => {});
  setTimeout(poll, POLL_MS);
}
for (const list of document.querySelectorAll(".phone ol")) list.scrollTop = list.scrollHeight;
poll();
