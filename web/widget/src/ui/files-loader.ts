/**
 * Loads the attachments chunk, and passes it the files that the visitor picks, pastes, or drops. Only the chunk can keep
 * a file across pages, so none is accepted until it has loaded.
 */

import { ACCEPT } from "../../../files/prepare.js";
import type { ChatState } from "../chat/state.ts";
import type { ChunkHost } from "../chunk-host.ts";
import { FILES_KEY, type Launcher } from "../contract.ts";
import type { FilesPart } from "../files/contract.ts";
import { readStorage } from "../ports/storage.ts";
import { type LazyChunk, lazyChunk } from "./lazy-chunk.ts";
import { getConnectionError } from "./view-props.ts";

/** Filled in by the build. */
declare const FILES_HASH: string;

export interface FilesLoader extends LazyChunk<FilesPart> {
  choose(): void;
  record(): void;
  /** Call before each render. */
  sync(state: ChatState, open: boolean): void;
}

export function createFilesLoader(
  { frame, host, options }: Launcher,
  chunkHost: ChunkHost,
  onUse: () => void,
): FilesLoader {
  let allowed: boolean | undefined;
  const addFiles = (added: FileList) => {
    files.part?.take([...added]);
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
    if (event.target !== host || !allowed || !files.part || !data) {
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

  const files: FilesLoader = Object.assign(lazyChunk<FilesPart>(`./files-${FILES_HASH}.js`, chunkHost), {
    choose: () => input.click(),
    record() {
      onUse();
      files.part?.record();
    },
    sync(state: ChatState, open: boolean) {
      const { info, timeline, outbox, paused } = state;
      const messages = [...timeline.messages, ...outbox].filter((message) => message.files);
      allowed = open && info?.files_allowed;

      if (!paused && (allowed || messages.length || readStorage(FILES_KEY))) {
        void files.load();
      }
      files.part?.see(state, {
        messages,
        open,
        locale: options.locale,
        offline: getConnectionError(state) === "offline",
      });
    },
  });
  return files;
}
