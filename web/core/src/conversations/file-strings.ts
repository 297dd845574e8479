/** Strings for attachments. */
import type { ChatFile, Message } from "../api/types.ts";
import { locale } from "../time/locale.ts";
import { FILE_NOUNS } from "./strings.ts";

export const TOO_MANY_FILES = "You can attach up to 10 files at a time.";
export const STORAGE_NOT_CONFIGURED = "File storage isn't set up. See Settings > Health.";

/** Client-side validation errors. */
export const REJECTION_MESSAGES = {
  not_a_file: "This file type isn't supported. Choose a photo, video, audio file, or PDF.",
  too_large: "This file is too large. The limit is 100 MB for video and audio, and 25 MB for other files.",
};

const UPLOAD_ERRORS: Readonly<Record<string, string>> = {
  unreadable_file: "The file is unreadable. Remove it and choose another.",
  too_many_pixels: "The image is too large. Send a screenshot of it instead.",
  body_too_large: "The file is too large to upload. Choose a smaller one.",
  interrupted: "The file may be too large. Try again, or send a smaller one.",
  files_full: "File storage is full. See Settings > Health.",
  chat_files_full: "This chat has reached its attachment limit. Type a message instead.",
  files_off: STORAGE_NOT_CONFIGURED,
  file_not_found: "This upload is no longer valid. Remove the file and send it again.",
};

export const uploadErrorMessage = (code = "") => UPLOAD_ERRORS[code] ?? "The server rejected the file.";

/** "Photo", "File", "Voice message". */
export const fileKindTitle = (kind: ChatFile["kind"]) =>
  FILE_NOUNS[kind].replace(/^./, (first) => first.toUpperCase());

/** For a screen reader: "(photo) Water under the sink". */
export function screenReaderText({ body, files = [] }: Message): string {
  const kinds = files.map(({ kind }) => FILE_NOUNS[kind]).join(", ");
  return kinds ? `(${kinds}) ${body}`.trim() : body;
}

export function describeDeletion(backupDays: number): string {
  const days = backupDays === 1 ? "a day" : `${backupDays} days`;
  return `deleted from the server within a minute${backupDays > 0 ? `, and from backups after ${days}` : ""}`;
}

/** "480 kB", "1.2 MB". */
export function formatFileSize(bytes: number): string {
  if (bytes < 999_500) {
    return `${Math.max(1, Math.round(bytes / 1_000))} kB`;
  }
  return `${(bytes / 1_000_000).toLocaleString(locale(), { maximumFractionDigits: 1 })} MB`;
}
