/** Attachments on the chat link page: file selection, voice recording, and upload status. */

import { announce, FILES_MAX, prepare } from "../files/prepare.js";
import { canRecord, minutes, RECORDING_MAX_MS, record } from "../files/record.js";
import { Uploads } from "../files/uploads.js";

/** @typedef {import("../files/prepare.js").Draft} Draft */

const WARN_AFTER_MS = RECORDING_MAX_MS - 10_000;
const KIND_LABELS = {
  photo: "photo",
  document: "file",
  voice: "voice message",
  video: "video",
  audio: "recording",
};
/** Keyed by client or server error code. @type {Record<string, string>} */
const ERROR_MESSAGES = {
  not_a_file: "This file type isn't supported. Choose a photo, video, audio file, or PDF.",
  unreadable_file: "The file may be damaged. Attach or record it again.",
  too_large: "This file is too large. The limit is 100 MB for video and audio, and 25 MB for other files.",
  body_too_large: "It's over the server's size limit.",
  too_many_pixels: "The resolution is too high. Send a screenshot of it instead.",
  interrupted: "The file may be too large. Try again, or send a smaller one.",
  files_full: "File storage is full. Log in and check Settings > Health.",
  chat_files_full: "This chat has reached its attachment limit.",
};

/** @type {<Tag extends keyof HTMLElementTagNameMap>(tag: Tag, fields?: Partial<HTMLElementTagNameMap[Tag]>, ...children: (Node | string)[]) => HTMLElementTagNameMap[Tag]} */
function createElement(tag, fields, ...children) {
  const element = Object.assign(document.createElement(tag), fields);
  element.append(...children);
  return element;
}

/** @type {(label: string, onclick: () => void, ariaLabel?: string) => HTMLButtonElement} */
const button = (label, onclick, ariaLabel = label) =>
  createElement("button", { type: "button", className: "quiet", onclick, ariaLabel }, label);

export class Files {
  /** Files attached to the next reply, with their previews. @type {Map<Draft, HTMLElement>} */
  #selected = new Map();
  #tray = createElement("div", { className: "chosen" });
  /** @type {Promise<unknown>} */
  #preparing;
  #uploads;
  #page;

  /** @param {{ chat: string, chooser: HTMLInputElement, say(text: string, isProblem?: boolean): void, changed(): void }} page */
  constructor(page) {
    this.#page = page;
    /** @type {import("../files/uploads.js").GetTarget} */
    const getTarget = (chat, id) => ({ url: `/r/chat/${chat}/files/${id}` });
    this.#uploads = new Uploads("deskbell:link", getTarget, () => this.syncUploads());
    this.#preparing = this.#uploads.loaded.then(() => this.#restoreSelection());

    const { chooser } = page;
    chooser.parentElement?.before(this.#tray);
    chooser.onchange = () => {
      this.#choose([...(chooser.files ?? [])]);
      chooser.value = "";
    };

    Object.assign(document.getElementById("camera") ?? {}, { hidden: false, onclick: () => chooser.click() });
    const onclick = () => void this.#record();
    Object.assign(document.getElementById("microphone") ?? {}, { hidden: !canRecord(), onclick });
    document.getElementById("upload")?.remove();
  }

  /** Waits for photos that are still being resized. */
  async getMetadata() {
    await this.#preparing;
    return [...this.#selected.keys()].map(announce);
  }

  /** Starts uploads whose message is stored and shows their status. Call after each refresh. */
  syncUploads() {
    for (const placeholder of document.querySelectorAll("p[data-coming]")) {
      const id = placeholder.getAttribute("data-coming") ?? "";
      const upload = this.#uploads.all.get(id);
      if (!upload) {
        continue;
      }

      this.#uploads.release(id, this.#page.chat);
      this.#deselect(upload.draft);

      const kindLabel = KIND_LABELS[upload.draft.kind];
      const remove = () => {
        this.#uploads.cancel(id);
        placeholder.textContent = `The ${kindLabel} wasn't sent.`;
      };

      if (upload.state !== "failed") {
        const status = navigator.onLine
          ? `Sending ${kindLabel}… `
          : `We'll send this ${kindLabel} when you're back online. `;
        // Replacing the button at each step would swallow taps on it.
        if (placeholder.firstChild?.textContent !== status) {
          const bar = createElement("progress", { max: 100, ariaLabel: "Upload progress" });
          placeholder.replaceChildren(status, bar, button("Cancel", remove, `Cancel sending ${kindLabel}`));
        }
        placeholder.querySelector("progress")?.setAttribute("value", String(upload.percent ?? 0));
        continue;
      }

      placeholder.replaceChildren(
        createElement(
          "span",
          { className: "urgent", role: "alert" },
          `Couldn't send this ${kindLabel}. ${ERROR_MESSAGES[upload.code ?? ""] ?? ""} `,
        ),
        button("Try again", () => this.#uploads.retry(id)),
        button("Remove", remove),
      );
    }
  }

  /** @param {File[]} files */
  #choose(files) {
    const { say, changed } = this.#page;
    this.#preparing = this.#preparing.then(async () => {
      say("");
      for (const file of files) {
        if (this.#selected.size === FILES_MAX) {
          return say("You can attach up to 10 files at a time.", true);
        }
        const draft = await prepare(file).catch(() => "not_a_file");
        if (typeof draft === "string") {
          say(ERROR_MESSAGES[draft] ?? "", true);
        } else {
          await this.#attach(draft).then(changed);
        }
      }
    });
  }

  async #record() {
    const { say, changed } = this.#page;
    if (this.#selected.size === FILES_MAX) {
      return say("You can attach up to 10 files at a time.", true);
    }
    const form = this.#tray.closest("form");
    if (form?.querySelector(".recording")) {
      return;
    }

    const time = createElement("span", { role: "timer" }, "● 0:00 of 2:00");
    const bar = createElement("div", { className: "recording" }, time);
    const end = () => {
      bar.remove();
      document.getElementById("microphone")?.focus();
    };
    /** @param {number} ms */
    const tick = (ms) =>
      Object.assign(time, {
        textContent: `● ${minutes(ms)} of 2:00`,
        className: ms < WARN_AFTER_MS ? "" : "urgent",
      });

    this.#tray.after(bar);
    say("");
    try {
      const recording = await record(tick, (draft, reason) => {
        end();
        if (!draft) {
          return say("Nothing was recorded. Try again or type your reply.", true);
        }
        if (reason !== "stopped") {
          say(`Recording ended at ${minutes(draft.duration_ms ?? 0)}. Send it?`);
        }
        void this.#attach(draft).then(changed);
      });

      const cancel = () => {
        recording.cancel();
        end();
      };
      const stop = Object.assign(button("Stop", recording.stop), { className: "" });
      bar.append(button("Cancel", cancel), stop);
      stop.focus();
    } catch {
      bar.remove();
      say("Couldn't use your microphone. Allow access in your browser settings, or type your reply.", true);
      form?.querySelector("textarea")?.focus();
    }
  }

  /** @param {Draft} draft */
  async #attach(draft) {
    this.#add(draft);
    await this.#uploads.keep([draft]);
  }

  /** @param {Draft} draft */
  #add(draft) {
    const preview = () => {
      if (draft.name !== undefined) {
        return createElement("bdi", {}, draft.name);
      }
      const src = URL.createObjectURL(draft.blob);
      return draft.kind === "voice"
        ? createElement("audio", { src, controls: true })
        : createElement("img", { src, alt: "Photo" });
    };

    const remove = () => {
      this.#deselect(draft);
      this.#uploads.remove(draft.id);
      this.#page.changed();
    };

    const item = createElement(
      "div",
      { className: draft.kind },
      preview(),
      button("×", remove, `Remove ${KIND_LABELS[draft.kind]}`),
    );

    this.#selected.set(draft, item);
    this.#tray.append(item);
    this.#saveSelection();
  }

  /** @param {Draft} draft */
  #deselect(draft) {
    const item = this.#selected.get(draft);
    if (!item) {
      return;
    }
    URL.revokeObjectURL(item.querySelector("[src]")?.getAttribute("src") ?? "");
    item.remove();
    this.#selected.delete(draft);
    this.#saveSelection();
  }

  /** Phones may discard the page while the camera is open. Storage may be blocked. */
  #saveSelection() {
    const ids = [...this.#selected.keys()].map(({ id }) => id).join();
    try {
      if (ids) {
        localStorage.setItem(`files ${this.#page.chat}`, ids);
      } else {
        localStorage.removeItem(`files ${this.#page.chat}`);
      }
    } catch {}
  }

  #restoreSelection() {
    try {
      for (const id of localStorage.getItem(`files ${this.#page.chat}`)?.split(",") ?? []) {
        const upload = this.#uploads.all.get(id);
        if (upload && !upload.chat) {
          this.#add(upload.draft);
        }
      }
    } catch {}
  }
}
