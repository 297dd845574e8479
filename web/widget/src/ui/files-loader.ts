/** Loads the attachments chunk on first use, and buffers selected files until it's ready. */

import type { Attachment } from "@deskbell/api-client";
import { ACCEPT } from "../../../files/prepare.js";
import type { ChatState } from "../chat/state.ts";
import type { ChunkHost } from "../chunk-host.ts";
import { FILES_KEY, type Launcher } from "../contract.ts";
import type { FilesPart } from "../files/contract.ts";
import { readStorage } from "../ports/storage.ts";
import { type LazyChunk, lazyChunk } from "./lazy-chunk.ts";
import { getConnectionError, type PresetMessage } from "./view-props.ts";

/** Filled in by the build. */
declare const FILES_HASH: string;

export interface FilesLoader extends LazyChunk<FilesPart> {
  /** The visitor has clicked an attachment button or added a file. */
  requested?: boolean;
  choose(): void;
  record(): void;
  /** Takes the attached files for the message being sent. Any that still need the chunk follow in their own message. */
  hand(): Attachment[] | undefined;
  /** Call before each render. */
  sync(state: ChatState, open: boolean): void;
  clear(): void;
}

export function createFilesLoader(
  { frame, host, options }: Launcher,
  chunkHost: ChunkHost,
  onUse: () => void,
  send: (message: PresetMessage) => void,
): FilesLoader {
  let selected: File[] = [];
  /** Files whose message was sent before the chunk could load, such as while offline. Unset once they've followed it. */
  let late: File[] | undefined;
  let allowed: boolean | undefined;
  const addFiles = (added: Iterable<File>) => {
    selected = [...selected, ...added];
    files.requested = true;
    onUse();
    chunkHost.redraw();
  };

  const input = Object.assign(document.createElement("input"), {
    type: "file",
    accept: ACCEPT,
    multiple: true,
    hidden: true,
    onchange() {
      addFiles(input.files as FileList);
      input.value = "";
    },
  });
  frame.append(input);

  const handlePasteOrDrop = (event: Event) => {
    const data = (event as ClipboardEvent).clipboardData ?? (event as DragEvent).dataTransfer;
    if (event.target !== host || !allowed || !data) {
      return;
    }
    if (!data.types.some((type) => type === "Files")) {
      return;
    }
    // Office apps put an image of the copied text on the clipboard too.
    if (event.type === "paste" && data.getData("text/html") && data.getData("text")) {
      return;
    }

    event.preventDefault();
    event.stopImmediatePropagation();
    addFiles(data.files);
  };

  for (const type of ["paste", "dragover", "drop"]) {
    window.addEventListener(type, handlePasteOrDrop, true);
  }

  const sendLateFiles = () => {
    const attachments = late && files.part?.hand();
    late = undefined;
    if (attachments) {
      send({ body: "", files: attachments });
    }
    chunkHost.redraw();
  };

  const files: FilesLoader = Object.assign(lazyChunk<FilesPart>(`./files-${FILES_HASH}.js`, chunkHost), {
    choose() {
      // Safari only opens the picker during a user gesture.
      input.click();
      addFiles([]);
    },
    record() {
      addFiles([]);
      void files.load().then(() => files.part?.record());
    },
    hand() {
      if (!files.part && selected.length > 0) {
        late = [...(late ?? []), ...selected];
        selected = [];
      }
      return files.part?.hand();
    },
    sync(state: ChatState, open: boolean) {
      const { info, timeline, outbox, paused } = state;
      const messages = [...timeline.messages, ...outbox].filter((message) => message.files);
      allowed = open && info?.files_allowed;

      if (!paused && (files.requested || messages.length || readStorage(FILES_KEY))) {
        void files.load();
      }

      if (!files.part) {
        return;
      }
      files.part.see(state, {
        messages,
        open,
        locale: options.locale,
        offline: getConnectionError(state) === "offline",
      });
      // Files that were picked after Send wait until the late ones have left the tray.
      files.part.take(late ?? selected);
      if (late) {
        late = [];
      } else {
        selected = [];
      }

      if (late && !files.part.isPreparing()) {
        // Not during a render.
        queueMicrotask(sendLateFiles);
      }
    },
    clear() {
      late = undefined;
      selected = [];
      files.part?.clear();
    },
  });
  return files;
}
