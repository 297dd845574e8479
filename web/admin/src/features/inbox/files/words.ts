/** What is said of photos, PDFs and voice messages. */
import type { ChatFile, Message } from "../../../api/types.ts";
import { locale } from "../../../ui/locale.ts";
import { FILE_NOUNS } from "../words.ts";

export const TOO_MANY = "Ten at a time, please.";
export const NO_PLACE = "There is no place for files yet. Tell whoever runs the server.";
const NOT_A_FILE = "This is not a photo or a PDF.";
const HEIC = "This photo's format (HEIC) cannot be read here. Take a screenshot of it and send that.";

/** Why the browser does not take a file. */
export const REFUSALS = {
  not_a_file: NOT_A_FILE,
  too_large: "It has more than 25 MB. Send a smaller one.",
  heic: HEIC,
};

const FAILURES: Readonly<Record<string, string>> = {
  unreadable_file: "The server cannot read it. Remove it, and send another one.",
  heic_unreadable: HEIC,
  too_many_pixels: "It is too large. Take a screenshot of it and send that.",
  body_too_large: "It is too large for the server. Send a smaller one.",
  files_full: "The server has no room for files. Tell whoever runs it.",
  chat_files_full: "This chat has as many files as it can hold. Describe it in words.",
  files_off: NO_PLACE,
  file_not_found: "Its message does not expect it any more. Remove it, and send it anew.",
};

/** Why the server has not taken a file. */
export const failureOf = (code = "") => FAILURES[code] ?? "The server did not take it.";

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
  return `gone from the server within a minute${backupDays > 0 ? `, and from the backups after ${days}` : ""}`;
}

/** "480 kB", "1.2 MB". */
export function sizeOf(bytes: number): string {
  if (bytes < 999_500) return `${Math.max(1, Math.round(bytes / 1_000))} kB`;
  return `${(bytes / 1_000_000).toLocaleString(locale(), { maximumFractionDigits: 1 })} MB`;
}
