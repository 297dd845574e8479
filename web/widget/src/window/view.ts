/** What every part of the window is given. */
import type { ChatState, Given } from "../chat/state.ts";
import type { Options } from "../contract.ts";
import type { LaterPart } from "../later/contract.ts";
import type { Files } from "./files.ts";
import type { Words } from "./words.ts";

export interface View {
  state: ChatState;
  options: Options;
  words: Words;
  draft: string;
  /** What was typed into the form, which may be put away and taken out again before it is sent. */
  typed: Contact;
  sound: boolean;
  /** Not while the window is open only because it was on the page before. */
  takesFocus: boolean;
  act: Actions;
  /** Not for somebody who waits until the visitor before them is gone. */
  files?: Files;
  /** Missing until it is fetched. */
  later: LaterPart | undefined;
}

export interface Contact {
  name?: string;
  phone?: string;
  email?: string;
}

export interface Actions {
  send(body: string, urgent: boolean, contact?: Given): void;
  /** Says how to reach the visitor; with nothing, that they stay. */
  give(given?: Given): void;
  readContact(): void;
  retry(clientId: string): void;
  typed(text: string): void;
  looked(): void;
  /** Forgets the chat on this device. */
  end(): void;
  close(): void;
  toggleSound(): void;
}

/** Below this number of failures nobody needs to know. */
const QUIET_FAILURES = 3;

/** Why messages do not get through, as a word to say; nothing while they do. */
export function troubleOf({ unreachable, busy, gone, connection, failures, outbox }: ChatState) {
  if (unreachable && connection !== "live") return "down";
  if (busy) return "busy";
  const isStuck = !gone && outbox.some(({ phase }) => phase === "unsent");
  return isStuck || (connection !== "live" && failures >= QUIET_FAILURES) ? "offline" : undefined;
}

/** Most characters of a message. */
export const BODY_MAX_CHARS = 4_000;

/** How many characters, as the server counts them, the text is too long. */
export function excess(text: string): number {
  return Math.max(0, [...text.trim()].length - BODY_MAX_CHARS);
}

/** What a customer with an urgent message can count on. */
export function urgentStatus(
  { info, presence }: Pick<View["state"], "info" | "presence">,
  words: View["words"],
): string {
  if (presence?.alerted && presence.claimed) return words.claimed;
  return (presence ?? info)?.can_notify === false ? words.notNotified : words.urgentHint;
}
