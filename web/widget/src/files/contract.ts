/**
 * The contract between the widget and its attachments chunk. An old widget may load a newer chunk, so only make
 * additive changes.
 */
import type { Attachment, WidgetInfo } from "@deskbell/api-client";
import type { VNode } from "preact";
import type { ChunkHost } from "../chunk-host.ts";
import type { Locale } from "../contract.ts";

export interface FilesModule {
  start(host: ChunkHost): FilesPart;
}

/** The subset of chat state that the chunk reads. */
interface State {
  identity: { token: string; conversationId: string | null } | null;
  info: WidgetInfo | null;
  /** No network requests are allowed while paused. */
  paused: boolean;
  /** Changes whenever a file may have arrived or been removed. */
  fileNews: number;
  historyUpTo: number | null;
  timeline: { upTo: number };
  /** A rejected first message that was returned to the form. */
  rejected: { fields: readonly string[] } | null;
}

interface ViewState {
  /** Messages with attachments. Pending messages have no `seq`. */
  messages: { seq?: number; files?: Attachment[] | undefined }[];
  open: boolean;
  locale: Locale;
  offline: boolean;
}

export type FilesSnapshot = State & ViewState;

export interface FilesPart {
  /** Call before each render. */
  see(state: State, view: ViewState): void;
  take(chosen: File[]): void;
  record(): void;
  /** Renders the attachment tray, or the recording bar that replaces the message field. */
  tray(): VNode;
  /** The message field's placeholder while files are attached. */
  hint(): string | undefined;
  /** Returns true if a photo is still being resized, and clicks Send again when it's ready. */
  defer(): boolean;
  /** Takes the attached files for the message being sent. */
  hand(): Attachment[] | undefined;
  /** Renders a message's attachments. `from` is false for the visitor's own. */
  show(files: Attachment[], at: Date, from: string | false): VNode;
  /** Whether a file from a sent message is still on its way. */
  isUploading(): boolean;
  /** Clears the visitor's files. */
  clear(): void;
}
