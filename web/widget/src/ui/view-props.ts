/** Props shared by all widget components. */
import type { ChatState, ContactInput, PendingMessage } from "../chat/state.ts";
import type { Options } from "../contract.ts";
import type { PostChatPart } from "../post-chat/contract.ts";
import type { FilesLoader } from "./files-loader.ts";
import type { LazyChunk } from "./lazy-chunk.ts";
import type { Strings } from "./strings.ts";

export interface ViewProps {
  state: ChatState;
  options: Options;
  strings: Strings;
  draft: string;
  /** Whether the draft is marked as urgent. */
  urgent: boolean;
  /** Unsubmitted form input, kept until it's saved or canceled. */
  typed: Contact;
  sound: boolean;
  /** False when the widget reopened automatically after navigation. */
  takesFocus: boolean;
  /** Whether the customer got here by a link that we texted or emailed. */
  isFromLink: boolean;
  act: Actions;
  /** Unset while the previous visitor's chat is hidden. */
  files?: FilesLoader;
  postChat: LazyChunk<PostChatPart>;
}

export interface Contact {
  name?: string;
  phone?: string;
  email?: string;
}

export const hasUnsavedContact = (typed: Contact) => Object.keys(typed).length > 0;

type PresetMessage = Pick<PendingMessage, "body" | "notUrgent"> & { urgent?: boolean };

export interface Actions {
  send(body: string, urgent: boolean, contact?: ContactInput): void;
  /** Sends a button's message, leaving the draft and its attachments alone. */
  sendPreset(message: PresetMessage): void;
  /** Saves the customer's contact details. Without any, it dismisses the prompt. */
  give(given?: ContactInput): void;
  /** Refetches the contact details. The response also says which urgency button to offer. */
  readContact(): void;
  retry(clientId: string): void;
  typed(text: string): void;
  markUrgent(isUrgent: boolean): void;
  typedContact(change: Contact): void;
  markSeen(): void;
  /** Clears the chat from this device. */
  end(): void;
  close(): void;
  toggleSound(): void;
}

/** Fewer failures than this aren't shown to the visitor. */
const OFFLINE_AFTER_FAILURES = 3;

/** Returns the string key for why messages can't be sent, if any. */
export function getConnectionError({ unreachable, busy, gone, connection, failures, outbox }: ChatState) {
  if (unreachable && connection !== "live") {
    return "down";
  }
  if (busy) {
    return "busy";
  }
  const isStuck = !gone && outbox.some(({ phase }) => phase === "unsent");
  return isStuck || (connection !== "live" && failures >= OFFLINE_AFTER_FAILURES) ? "offline" : undefined;
}

export const BODY_MAX_CHARS = 4_000;

/** Counts code points, as the server does. */
export function charsOverLimit(text: string): number {
  return Math.max(0, [...text.trim()].length - BODY_MAX_CHARS);
}

/** Returns the status text for an urgent chat. */
export function urgentStatus(
  { info, presence }: Pick<ViewProps["state"], "info" | "presence">,
  strings: ViewProps["strings"],
): string {
  if (presence?.alerted && presence.claimed) {
    return strings.claimed;
  }
  return (presence ?? info)?.can_notify === false ? strings.notNotified : strings.urgentHint;
}
