/** Builds the notification that replaces the original after the user taps Claim. */
import { asRecord, chatTag, ICON, type NotificationContent, type NotificationData } from "./push-payload.ts";

/** Null if the server was unreachable. */
export type ClaimResult = { status: number; body: unknown } | null;

export function claimResultNotification(
  title: string,
  chat: string,
  result: ClaimResult,
): NotificationContent {
  const [body, canRetry] = describeResult(result);
  const data: NotificationData = { path: `/inbox/${chat}`, chat, ...(canRetry && { takeAgain: true }) };
  return { title, options: { body, tag: chatTag(chat), icon: ICON, silent: true, data } };
}

function describeResult(result: ClaimResult): [words: string, again?: true] {
  if (!result) {
    return ["Couldn't claim this chat while offline. Tap to try again.", true];
  }

  const { status } = result;
  const { code, detail } = asRecord(result.body);
  if (status === 200) {
    return ["You claimed this chat."];
  }
  if (code === "already_claimed") {
    return [typeof detail === "string" ? `${detail}.` : "Someone else has already claimed this chat."];
  }
  if (status === 401) {
    return ["Couldn't claim this chat while logged out. Tap to log in."];
  }
  if (status === 429 || status >= 500) {
    return ["Couldn't claim this chat due to a server error. Tap to try again.", true];
  }
  return ["Couldn't claim this chat. Tap to open it."];
}
