/** Quick reply list updates that can be reapplied to any version of the list. */
import type { QuickReply } from "@deskbell/core/api/types.ts";
import { locale } from "@deskbell/core/time/locale.ts";
import { moveItem } from "../../ui/reorder.ts";

export type RepliesUpdate = (replies: readonly QuickReply[]) => QuickReply[];

export const REPLIES_MAX = 50;
export const TITLE_CHARS_MAX = 40;
export const BODY_CHARS_MAX = 1_000;

export function upsertReply(reply: QuickReply): RepliesUpdate {
  return (replies) =>
    replies.some(({ id }) => id === reply.id)
      ? replies.map((existing) => (existing.id === reply.id ? reply : existing))
      : [...replies, reply];
}

export function removeReply(id: string): RepliesUpdate {
  return (replies) => replies.filter((existing) => existing.id !== id);
}

/** Reinserts a removed reply at its old index. */
export function restoreReply(reply: QuickReply, index: number): RepliesUpdate {
  return (replies) =>
    replies.some(({ id }) => id === reply.id)
      ? [...replies]
      : [...replies.slice(0, index), reply, ...replies.slice(index)];
}

export function moveReply(id: string, to: number): RepliesUpdate {
  return (replies) => {
    const from = replies.findIndex((existing) => existing.id === id);
    return from < 0 ? [...replies] : moveItem(replies, from, to);
  };
}

export function validateReply({ title, body }: Pick<QuickReply, "title" | "body">): {
  title?: string;
  body?: string;
} {
  return {
    ...(title.trim() === "" && { title: "Enter a title." }),
    ...(countChars(title) > TITLE_CHARS_MAX && { title: `Use ${TITLE_CHARS_MAX} characters or fewer.` }),
    ...(body.trim() === "" && { body: "Enter a message." }),
    ...(countChars(body) > BODY_CHARS_MAX && {
      body: `Use ${BODY_CHARS_MAX.toLocaleString(locale())} characters or fewer.`,
    }),
  };
}

/** Counts code points rather than UTF-16 units, to match the server. */
export function countChars(text: string): number {
  return [...text.trim()].length;
}
