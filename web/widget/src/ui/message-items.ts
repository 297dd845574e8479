/** Builds the display list: stored messages, then pending ones. */
import type { ChatState, PendingMessage } from "../chat/state.ts";
import type { Message } from "../chat/timeline.ts";
import { daysBetween } from "./format.ts";

const GROUP_MS = 5 * 60_000;

export interface MessageItem {
  key: string;
  author: Message["author"];
  authorName?: string | undefined;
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

export function buildMessageItems({ timeline, outbox, seenByAgent }: ChatState): MessageItem[] {
  const items: MessageItem[] = [];
  for (const { clientId, id, author, authorName, body, files, createdAt, seq } of timeline.messages) {
    const at = new Date(createdAt);
    items.push({
      key: clientId ?? id,
      author,
      authorName,
      body,
      files,
      at,
      phase: "stored",
      seen: seq <= seenByAgent,
    });
  }
  for (const { clientId, body, files, writtenAt, phase } of outbox) {
    items.push({ key: clientId, author: "visitor", body, files, at: new Date(writtenAt), phase });
  }

  let previous: MessageItem | undefined;
  for (const current of items) {
    current.last = true;
    current.newDay = daysBetween(previous?.at ?? new Date(), current.at) !== 0;

    const hasSameAuthor = previous?.author === current.author && previous.authorName === current.authorName;
    if (previous && hasSameAuthor && !current.newDay) {
      previous.last = current.at.getTime() - previous.at.getTime() > GROUP_MS;
    }
    previous = current;
  }

  return items;
}
