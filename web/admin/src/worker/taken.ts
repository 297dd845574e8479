/** Builds the notification that replaces the original after the user taps Claim. */
import { type Alert, fieldsOf, ICON, type Target, tagOf } from "./push.ts";

/** Null if the server was unreachable. */
export type Claimed = { status: number; body: unknown } | null;

export function afterTake(title: string, chat: string, claimed: Claimed): Alert {
  const [body, again] = wordsFor(claimed);
  const data: Target = { path: `/inbox/${chat}`, chat, ...(again && { takeAgain: true }) };
  return { title, options: { body, tag: tagOf(chat), icon: ICON, silent: true, data } };
}

function wordsFor(claimed: Claimed): [words: string, again?: true] {
  if (!claimed) return ["Couldn't claim this chat while offline. Tap to try again.", true];
  const { status } = claimed;
  const { code, detail } = fieldsOf(claimed.body);
  if (status === 200) return ["You claimed this chat."];
  if (code === "already_claimed")
    return [typeof detail === "string" ? `${detail}.` : "Someone else has already claimed this chat."];
  if (status === 401) return ["Couldn't claim this chat while logged out. Tap to log in."];
  if (status === 429 || status >= 500)
    return ["Couldn't claim this chat due to a server error. Tap to try again.", true];
  return ["Couldn't claim this chat. Tap to open it."];
}
