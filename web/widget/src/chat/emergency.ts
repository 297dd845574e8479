/** What the customer needs to see while they wait for help. */
import type { ChatState } from "./state.ts";
import { isFromTeammate, type Message } from "./timeline.ts";

/** Safety advice stays above the chat until a person replies, so that nothing scrolls it out of view. */
export function pinnedAdvice({ timeline: { messages }, presence }: ChatState): Message | undefined {
  const advice = messages.filter(({ seq }) => seq === presence?.safety_seq)[0];
  if (!advice || presence?.closed) {
    return undefined;
  }
  return messages.some((message) => isFromTeammate(message) && message.seq > advice.seq) ? undefined : advice;
}

/** Whether the chat is urgent, and no one has replied yet, or not since the safety advice. */
export function isAwaitingHelp(state: ChatState): boolean {
  const { presence, timeline } = state;
  const isUrgent = !!presence?.alerted && !presence.closed;
  return isUrgent && (!!pinnedAdvice(state) || !timeline.messages.some(isFromTeammate));
}
