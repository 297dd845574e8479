/** What stands in an alert's place after "Take". Pure. */
import { type Alert, fieldsOf, ICON, type Target, tagOf } from "./push.ts";

/** Null: the server was not reached. */
export type Claimed = { status: number; body: unknown } | null;

export function afterTake(title: string, chat: string, claimed: Claimed): Alert {
  const [body, again] = wordsFor(claimed);
  const data: Target = { path: `/inbox/${chat}`, chat, ...(again && { takeAgain: true }) };
  return { title, options: { body, tag: tagOf(chat), icon: ICON, silent: true, data } };
}

function wordsFor(claimed: Claimed): [words: string, again?: true] {
  if (!claimed) return ["Not taken: no network. Tap to try again.", true];
  const { status } = claimed;
  const { code, detail } = fieldsOf(claimed.body);
  if (status === 200) return ["You have it."];
  if (code === "already_claimed")
    return [`${/^(.+) has (it|this conversation)$/.exec(String(detail))?.[1] ?? "Somebody else"} has it.`];
  if (status === 401) return ["Not taken: you are logged out. Tap to log in."];
  if (status === 429 || status >= 500)
    return ["Not taken: the server has a problem. Tap to try again.", true];
  return ["Not taken. Tap to see how the chat stands."];
}
