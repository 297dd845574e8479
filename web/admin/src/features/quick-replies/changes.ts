/** Quick reply list updates that can be reapplied to any version of the list. */
import type { QuickReply } from "../../api/types.ts";
import { locale } from "../../ui/locale.ts";
import { reordered } from "../../ui/sorting.ts";

export type Change = (replies: readonly QuickReply[]) => QuickReply[];

export const REPLIES_MAX = 50;
export const TITLE_CHARS_MAX = 40;
export const BODY_CHARS_MAX = 1_000;

export function put(reply: QuickReply): Change {
  return (replies) =>
    replies.some(({ id }) => id === reply.id)
      ? replies.map((known) => (known.id === reply.id ? reply : known))
      : [...replies, reply];
}

export function without(id: string): Change {
  return (replies) => replies.filter((known) => known.id !== id);
}

/** Reinserts a removed reply at its old index. */
export function restore(reply: QuickReply, at: number): Change {
  return (replies) =>
    replies.some(({ id }) => id === reply.id)
      ? [...replies]
      : [...replies.slice(0, at), reply, ...replies.slice(at)];
}

export function moved(id: string, to: number): Change {
  return (replies) => {
    const from = replies.findIndex((known) => known.id === id);
    return from < 0 ? [...replies] : reordered(replies, from, to);
  };
}

export function faults({ title, body }: Pick<QuickReply, "title" | "body">): {
  title?: string;
  body?: string;
} {
  return {
    ...(title.trim() === "" && { title: "Enter a title." }),
    ...(chars(title) > TITLE_CHARS_MAX && { title: `Use ${TITLE_CHARS_MAX} characters or fewer.` }),
    ...(body.trim() === "" && { body: "Enter a message." }),
    ...(chars(body) > BODY_CHARS_MAX && {
      body: `Use ${BODY_CHARS_MAX.toLocaleString(locale())} characters or fewer.`,
    }),
  };
}

/** Counts code points rather than UTF-16 units, to match the server. */
export function chars(text: string): number {
  return [...text.trim()].length;
}
