/** Loads the attachments chunk on first use, and buffers selected files until it's ready. */

import { ACCEPT } from "../../../files/prepare.js";
import type { ChatState } from "../chat/state.ts";
import { FILES_KEY, type Launcher } from "../contract.ts";
import type { FilesPart } from "../files/contract.ts";
import type { Host } from "../part.ts";
import { read } from "../ports/memory.ts";
import { type Lazy, lazy } from "./parts.ts";
import { troubleOf } from "./view.ts";

/** Filled in by the build. */
declare const FILES_HASH: string;

export interface Files extends Lazy<FilesPart> {
  /** The visitor has clicked an attachment button or added a file. */
  asked?: boolean;
  choose(): void;
  record(): void;
  /** Call before each render. */
  follow(state: ChatState, open: boolean): void;
  forget(): void;
}

export function keepFiles({ frame, host, options }: Launcher, partHost: Host, used: () => void): Files {
  let chosen: File[] = [];
  let allowed: boolean | undefined;
  const take = (given: Iterable<File>) => {
    chosen = [...chosen, ...given];
    files.asked = true;
    used();
    partHost.redraw();
  };

  const input = Object.assign(document.createElement("input"), {
    type: "file",
    accept: ACCEPT,
    multiple: true,
    hidden: true,
    onchange() {
      take(input.files as FileList);
      input.value = "";
    },
  });
  frame.append(input);
  const handed = (event: Event) => {
    const data = (event as ClipboardEvent).clipboardData ?? (event as DragEvent).dataTransfer;
    if (event.target !== host || !allowed || !data) return;
    if (!data.types.some((type) => type === "Files")) return;
    // Office apps put an image of the copied text on the clipboard too.
    if (event.type === "paste" && data.getData("text/html") && data.getData("text")) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    take(data.files);
  };
  for (const type of ["paste", "dragover", "drop"]) window.addEventListener(type, handed, true);

  const files: Files = Object.assign(lazy<FilesPart>(`./files-${FILES_HASH}.js`, partHost), {
    choose() {
      // Safari only opens the picker during a user gesture.
      input.click();
      take([]);
    },
    record() {
      take([]);
      void files.load().then(() => files.part?.record());
    },
    follow(state: ChatState, open: boolean) {
      const { info, timeline, outbox, paused } = state;
      const messages = [...timeline.messages, ...outbox].filter((message) => message.files);
      allowed = open && info?.files_allowed;
      if (!paused && (files.asked || messages.length || read(FILES_KEY))) void files.load();
      if (!files.part) return;
      files.part.see(state, {
        messages,
        open,
        locale: options.locale,
        offline: troubleOf(state) === "offline",
      });
      files.part.take(chosen);
      chosen = [];
    },
    forget() {
      chosen = [];
      files.part?.clear();
    },
  });
  return files;
}
