/** A conversation's stored messages, ordered and deduplicated by `seq`. */
import type { Attachment } from "@deskbell/api-client";

export interface Message {
  id: string;
  seq: number;
  /** "auto" is an auto-reply, which doesn't count as an agent reply. */
  author: "visitor" | "agent" | "auto";
  /** The teammate who wrote a reply. Without one, it's from the business. */
  authorName?: string | undefined;
  fromIntegration?: boolean | undefined;
  /** Empty for attachment-only messages, and for SMS messages whose content is withheld. */
  body: string;
  createdAt: string;
  /** Set on the visitor's messages. Matches the pending message's ID. */
  clientId?: string | undefined;
  /** Initial metadata only. The attachments chunk fetches the current status. */
  files?: Attachment[] | undefined;
}

export const isFromTeammate = ({ author, fromIntegration }: Message) =>
  author === "agent" && !fromIntegration;

export interface Timeline {
  /** Ordered by `seq`, which never repeats. */
  messages: readonly Message[];
  /** The highest `seq` with no gaps before it. */
  upTo: number;
}

export const EMPTY_TIMELINE: Timeline = { messages: [], upTo: 0 };

/** Inserts a message in order, ignoring duplicates. */
export function withMessage(timeline: Timeline, message: Message): Timeline {
  if (timeline.messages.some(({ seq }) => seq === message.seq)) {
    return timeline;
  }
  const messages = [...timeline.messages, message].sort((a, b) => a.seq - b.seq);
  let { upTo } = timeline;
  while (messages[upTo]?.seq === upTo + 1) {
    upTo += 1;
  }
  return { messages, upTo };
}

/** The server's text for a removed message, which the widget translates. */
export const REMOVED_BODY = "(Message removed)";

/** A message whose content was withheld stays empty, as it does on the server. */
export function withRemoved(timeline: Timeline, seqs: readonly number[] = []): Timeline {
  const remove = (message: Message): Message => {
    const isShown = message.body || message.files;
    return isShown && seqs.includes(message.seq)
      ? { ...message, body: REMOVED_BODY, files: undefined }
      : message;
  };
  return seqs.length > 0 ? { ...timeline, messages: timeline.messages.map(remove) } : timeline;
}

export function hasGap(timeline: Timeline): boolean {
  return timeline.messages.length > timeline.upTo;
}

/** Counts agent messages with a `seq` above `seen`. */
export function countUnreadAfter(timeline: Timeline, seen: number): number {
  return timeline.messages.filter(
    ({ author, seq, body, files }) => author === "agent" && seq > seen && (body || files),
  ).length;
}
