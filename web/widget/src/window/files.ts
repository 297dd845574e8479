/** Fetches the part for photos, PDFs and voice messages at its first use, and keeps what is chosen until it is there. */

import { ACCEPT } from "../../../files/prepare.js";
import { h } from "../../build/jsx.mjs";
import type { ChatState } from "../chat/state.ts";
import { FILES_KEY, type Launcher } from "../contract.ts";
import type { FilesModule, FilesPart } from "../files/contract.ts";
import { read } from "../ports/memory.ts";
import { addStyle } from "../style.ts";
import { styles } from "./style.ts";
import { troubleOf } from "./view.ts";

/** Filled in by the build. */
declare const FILES_HASH: string;

const RETRY_MS = 3_000;

export interface Files {
  part?: FilesPart;
  /** The part could not be fetched; it is tried again. */
  stuck?: boolean;
  /** The visitor has pressed a button or handed in a file. */
  asked?: boolean;
  choose(): void;
  record(): void;
  /** To be called before each drawing. */
  follow(state: ChatState, open: boolean): void;
  forget(): void;
}

export function keepFiles(
  { frame, host, options }: Launcher,
  root: ShadowRoot,
  api: URL,
  redraw: () => void,
  used: () => void,
): Files {
  let chosen: File[] = [];
  let loading: Promise<void> | undefined;
  let tries = 0;
  let allowed: boolean | undefined;
  const load = () => {
    // A module that failed to load stays failed under its address.
    const file = `./files-${FILES_HASH}.js${tries ? `?${tries}` : ""}`;
    loading ??= import(file).then(
      ({ start }: FilesModule) => {
        files.part = start({ h, api, root, redraw, style: (css) => addStyle(root, styles + css) });
        files.stuck = false;
        redraw();
      },
      () => {
        tries += 1;
        files.stuck = true;
        redraw();
        setTimeout(() => {
          loading = undefined;
          redraw();
        }, RETRY_MS);
      },
    );
    return loading;
  };
  const take = (given: Iterable<File>) => {
    chosen = [...chosen, ...given];
    files.asked = true;
    used();
    redraw();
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
    if (event.target !== host || !allowed || !data?.types.some((type) => type === "Files")) return;
    // Office programs copy a picture of their text along with it.
    if (event.type === "paste" && data.getData("text/html") && data.getData("text")) return;
    event.preventDefault();
    event.stopImmediatePropagation();
    take(data.files);
  };
  for (const type of ["paste", "dragover", "drop"]) window.addEventListener(type, handed, true);

  const files: Files = {
    choose() {
      // Safari opens it only within the tap.
      input.click();
      take([]);
    },
    record() {
      take([]);
      void load().then(() => files.part?.record());
    },
    follow(state, open) {
      const { identity, info, timeline, outbox, historyUpTo, paused } = state;
      const messages = [...timeline.messages, ...outbox].filter((message) => message.files);
      allowed = open && info?.files_allowed;
      if (!paused && (files.asked || messages.length || read(FILES_KEY))) void load();
      if (!files.part) return;
      files.part.see({
        identity,
        info,
        messages,
        open,
        paused,
        locale: options.locale,
        news: state.fileNews,
        complete: historyUpTo !== null && timeline.upTo >= historyUpTo,
        offline: troubleOf(state) === "offline",
      });
      files.part.take(chosen);
      chosen = [];
    },
    forget() {
      chosen = [];
      files.part?.clear();
    },
  };
  return files;
}
