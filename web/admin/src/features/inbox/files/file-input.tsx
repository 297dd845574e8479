/** Accepts files from the file picker, drag and drop, or paste. */
import { type RefObject, useEffect, useEffectEvent, useState } from "react";
import { ACCEPT } from "../../../../../files/prepare.js";
import { isTypingSuspended } from "../../../app/shortcuts.ts";
import styles from "./attachment-tray.module.css";

interface Props {
  picker: RefObject<HTMLInputElement | null>;
  onFiles: (files: readonly File[]) => void;
}

export function FileInput({ picker, onFiles }: Props) {
  const [isDragOver, setDragOver] = useState(false);
  const addFiles = useEffectEvent(onFiles);

  useEffect(() => {
    const isOnChat = (target: EventTarget | null) =>
      target instanceof Node && picker.current?.closest("section")?.contains(target) === true;

    const onDrag = (event: DragEvent) => {
      const { type, target, dataTransfer } = event;
      if (!dataTransfer?.types.includes("Files")) {
        return;
      }

      // Also applies outside the chat, where the browser would navigate to the dropped file.
      event.preventDefault();
      dataTransfer.dropEffect = isOnChat(target) ? "copy" : "none";
      setDragOver(type === "dragover" && isOnChat(target));
      if (type === "drop" && isOnChat(target)) {
        addFiles([...dataTransfer.files]);
      }
    };

    const onPaste = (event: ClipboardEvent) => {
      const files = getPastedFiles(event);
      if (files.length === 0) {
        return;
      }
      event.preventDefault();
      addFiles(files);
    };

    const controller = new AbortController();
    const { signal } = controller;
    addEventListener("dragover", onDrag, { signal });
    addEventListener("drop", onDrag, { signal });
    addEventListener("dragleave", ({ relatedTarget }) => isOnChat(relatedTarget) || setDragOver(false), {
      signal,
    });
    addEventListener("paste", onPaste, { signal });
    return () => controller.abort();
  }, [picker]);

  return (
    <>
      <input
        ref={picker}
        type="file"
        accept={ACCEPT}
        multiple
        hidden
        onChange={({ target }) => {
          onFiles([...(target.files ?? [])]);
          target.value = "";
        }}
      />
      {isDragOver && <p className={styles.drop}>Drop photos, videos, or PDFs here</p>}
    </>
  );
}

function getPastedFiles({ clipboardData, target }: ClipboardEvent): readonly File[] {
  // A chat that just opened automatically may not be the intended target.
  if (!clipboardData || isTypingSuspended()) {
    return [];
  }
  if (target instanceof Element && target.closest("dialog, [role=dialog]")) {
    return [];
  }
  // Word and Excel put an image on the clipboard along with copied text.
  const isText = ["text/plain", "text/html"].every((type) => clipboardData.types.includes(type));
  return isText ? [] : [...clipboardData.files];
}
