/** The stored messages of a conversation: each number once, in order. */
import type { AnnouncedFile } from "@deskbell/api-client";

export interface Message {
  id: string;
  seq: number;
  /** "auto" is an automatic answer, which counts as nobody's answer. */
  author: "visitor" | "agent" | "auto";
  /** Empty if it has only files, or if it came by text message and the words are withheld. */
  body: string;
  createdAt: string;
  /** Set for the visitor's own messages; it is also what a message was known by before it was stored. */
  clientId?: string | undefined;
  /** As they were at first. What becomes of them is read by the part that shows them. */
  files?: AnnouncedFile[] | undefined;
}

export interface Timeline {
  /** Ordered by `seq`, which never repeats. */
  messages: readonly Message[];
  /** Every message up to this number is here; what is past it stands after a gap. */
  upTo: number;
}

export const EMPTY_TIMELINE: Timeline = { messages: [], upTo: 0 };

/** Adds a message in its place; one that is already there changes nothing. */
export function withMessage(timeline: Timeline, message: Message): Timeline {
  if (timeline.messages.some(({ seq }) => seq === message.seq)) return timeline;
  const messages = [...timeline.messages, message].sort((one, other) => one.seq - other.seq);
  let { upTo } = timeline;
  while (messages[upTo]?.seq === upTo + 1) upTo += 1;
  return { messages, upTo };
}

/** Whether messages are missing before one that is here. */
export function hasGap(timeline: Timeline): boolean {
  return timeline.messages.length > timeline.upTo;
}

/** How many of the agent's messages the visitor has not seen. */
export function unreadAfter(timeline: Timeline, seen: number): number {
  return timeline.messages.filter(
    ({ author, seq, body, files }) => author === "agent" && seq > seen && (body || files),
  ).length;
}
