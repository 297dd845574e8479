/** What the window and its part for files agree on. A window may meet the part of a later release: add to this, change nothing. */
import type { AnnouncedFile, WidgetInfo } from "@deskbell/api-client";
import type { VNode } from "preact";
import type { Locale } from "../contract.ts";
import type { Host } from "../part.ts";

export interface FilesModule {
  start(host: Host): FilesPart;
}

/** What the part reads of the chat's state. */
interface State {
  identity: { token: string; conversationId: string | null } | null;
  info: WidgetInfo | null;
  /** The network is to be left alone. */
  paused: boolean;
  /** Changes whenever a file may have arrived or been removed. */
  fileNews: number;
  historyUpTo: number | null;
  timeline: { upTo: number };
  /** A first message that has come back to the form. */
  rejected: { fields: readonly string[] } | null;
}

interface Shown {
  /** Those with files. What has no `seq` is not stored yet. */
  messages: { seq?: number; files?: AnnouncedFile[] | undefined }[];
  open: boolean;
  locale: Locale;
  offline: boolean;
}

export type Scene = State & Shown;

export interface FilesPart {
  /** Comes before each drawing. */
  see(state: State, shown: Shown): void;
  take(chosen: File[]): void;
  record(): void;
  /** What stands above the field, or in its place. */
  tray(): VNode;
  /** The words for the empty field, while there are files that could be sent. */
  hint(): string | undefined;
  /** True while a photo is still being made small; "Send" is then pressed again as soon as it is. */
  defer(): boolean;
  /** Gives the files for the message that is sent now. */
  hand(): AnnouncedFile[] | undefined;
  /** The files of a message; `from` is false for the visitor's own. */
  show(files: AnnouncedFile[], at: Date, from: string | false): VNode;
  /** The visitor is forgotten. */
  clear(): void;
}
