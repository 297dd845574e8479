/** Builds the display list: stored messages, then pending ones. */
import type { ChatState, PendingMessage } from "../chat/state.ts";
import { isFromTeammate, type Message } from "../chat/timeline.ts";
import { daysBetween } from "./format.ts";

const GROUP_MS = 5 * 60_000;

export interface MessageItem {
  key: string;
  author: Message["author"];
  body: string;
  files: Message["files"];
  at: Date;
  phase: PendingMessage["phase"] | "stored";
  seen?: boolean;
  /** The first message of a day, unless the chat started today. */
  newDay?: boolean;
  /** The last in a group of consecutive messages from one author. */
  last?: boolean;
}

/** Safety advice stays above the chat until a person replies, so that nothing scrolls it out of view. */
export function pinnedAdvice({ timeline: { messages }, presence }: ChatState): Message | undefined {
  const advice = messages.filter(({ seq }) => seq === presence?.safety_seq)[0];
  if (!advice || presence?.closed) {
    return undefined;
  }
  return messages.some((message) => isFromTeammate(message) && message.seq > advice.seq) ? undefined : advice;
}

export function buildMessageItems({ timeline, outbox, seenByAgent }: ChatState): MessageItem[] {
  const items: MessageItem[] = [];
  for (const { clientId, id, author, body, files, createdAt, seq } of timeline.messages) {
    const at = new Date(createdAt);
    items.push({ key: clientId ?? id, author, body, files, at, phase: "stored", seen: seq <= seenByAgent });
  }
  for (const { clientId, body, files, writtenAt, phase } of outbox) {
    items.push({ key: clientId, author: "visitor", body, files, at: new Date(writtenAt), phase });
  }

  let previous: MessageItem | undefined;
  for (const current of items) {
    current.last = true;
    current.newDay = daysBetween(previous?.at ?? new Date(), current.at) !== 0;
    if (previous && !current.newDay && previous.author === current.author) {
      previous.last = current.at.getTime() - previous.at.getTime() > GROUP_MS;
    }
    previous = current;
  }

  return items;
}
