/** Strings for attachments. */
import type { ChatFile, Message } from "../../../api/types.ts";
import { locale } from "../../../ui/locale.ts";
import { FILE_NOUNS } from "../words.ts";

export const TOO_MANY = "You can attach up to 10 files at a time.";
export const NO_PLACE = "File storage isn't set up. Contact your server administrator.";
const NOT_A_FILE = "This file type isn't supported. Choose a photo or PDF.";
const HEIC = "This photo's format (HEIC) isn't supported. Send a screenshot of it instead.";

/** Client-side validation errors. */
export const REFUSALS = {
  not_a_file: NOT_A_FILE,
  too_large: "This file is over 25 MB. Choose a smaller one.",
  heic: HEIC,
};

const FAILURES: Readonly<Record<string, string>> = {
  unreadable_file: "The file is unreadable. Remove it and choose another.",
  heic_unreadable: HEIC,
  too_many_pixels: "The image is too large. Send a screenshot of it instead.",
  body_too_large: "The file is too large to upload. Choose a smaller one.",
  files_full: "File storage is full. Contact your server administrator.",
  chat_files_full: "This chat has reached its attachment limit. Type a message instead.",
  files_off: NO_PLACE,
  file_not_found: "This upload is no longer valid. Remove the file and send it again.",
};

export const failureOf = (code = "") => FAILURES[code] ?? "The server rejected the file.";

/** "Photo", "PDF", "Voice message". */
export const titleOf = (kind: ChatFile["kind"]) =>
  FILE_NOUNS[kind].replace(/^./, (first) => first.toUpperCase());

/** For a screen reader: "(photo) Water under the sink". */
export function spoken({ body, files = [] }: Message): string {
  const marks = files.map(({ kind }) => FILE_NOUNS[kind]).join(", ");
  return marks ? `(${marks}) ${body}`.trim() : body;
}

export function whenGone(backupDays: number): string {
  const days = backupDays === 1 ? "a day" : `${backupDays} days`;
  return `deleted from the server within a minute${backupDays > 0 ? `, and from backups after ${days}` : ""}`;
}

/** "480 kB", "1.2 MB". */
export function sizeOf(bytes: number): string {
  if (bytes < 999_500) return `${Math.max(1, Math.round(bytes / 1_000))} kB`;
  return `${(bytes / 1_000_000).toLocaleString(locale(), { maximumFractionDigits: 1 })} MB`;
}
