/** Accepts files from the file picker, drag and drop, or paste. */
import { type RefObject, useEffect, useEffectEvent, useState } from "react";
import { ACCEPT } from "../../../../../files/prepare.js";
import { isTypingHeld } from "../../../app/shortcuts.ts";
import styles from "./tray.module.css";

interface Props {
  picker: RefObject<HTMLInputElement | null>;
  onFiles: (files: readonly File[]) => void;
}

export function Intake({ picker, onFiles }: Props) {
  const [isOver, setOver] = useState(false);
  const take = useEffectEvent(onFiles);
  useEffect(() => {
    const isOnChat = (target: EventTarget | null) =>
      target instanceof Node && picker.current?.closest("section")?.contains(target) === true;
    const drag = (event: DragEvent) => {
      const { type, target, dataTransfer } = event;
      if (!dataTransfer?.types.includes("Files")) return;
      // Also applies outside the chat, where the browser would navigate to the dropped file.
      event.preventDefault();
      dataTransfer.dropEffect = isOnChat(target) ? "copy" : "none";
      setOver(type === "dragover" && isOnChat(target));
      if (type === "drop" && isOnChat(target)) take([...dataTransfer.files]);
    };
    const paste = (event: ClipboardEvent) => {
      const files = pasted(event);
      if (files.length === 0) return;
      event.preventDefault();
      take(files);
    };
    const listening = new AbortController();
    const { signal } = listening;
    addEventListener("dragover", drag, { signal });
    addEventListener("drop", drag, { signal });
    addEventListener("dragleave", ({ relatedTarget }) => isOnChat(relatedTarget) || setOver(false), {
      signal,
    });
    addEventListener("paste", paste, { signal });
    return () => listening.abort();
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
      {isOver && <p className={styles.drop}>Drop photos or PDFs here</p>}
    </>
  );
}

function pasted({ clipboardData, target }: ClipboardEvent): readonly File[] {
  // A chat that just opened automatically may not be the intended target.
  if (!clipboardData || isTypingHeld()) return [];
  if (target instanceof Element && target.closest("dialog, [role=dialog]")) return [];
  // Word and Excel put an image on the clipboard along with copied text.
  const isText = ["text/plain", "text/html"].every((type) => clipboardData.types.includes(type));
  return isText ? [] : [...clipboardData.files];
}
