import type { ChatState } from "./state.ts";
import { isFromTeammate } from "./timeline.ts";

/** A customer who writes this long after a reply may be back with a new question. */
const CONVERSATION_GAP_MS = 30 * 60_000;

/** Whether a teammate has replied in an open chat, and the customer hasn't since come back after a break. */
export function isTeammateEngaged({ timeline: { messages }, presence }: ChatState): boolean {
  const replies = messages.filter(isFromTeammate);
  const reply = replies[replies.length - 1];
  const latest = messages[messages.length - 1];
  if (!reply || !latest || presence?.closed) {
    return false;
  }

  return Date.parse(latest.createdAt) - Date.parse(reply.createdAt) < CONVERSATION_GAP_MS;
}
