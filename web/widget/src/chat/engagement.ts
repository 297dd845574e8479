import type { ChatState } from "./state.ts";
import { isFromTeammate } from "./timeline.ts";

/** A teammate who replied this recently is probably still there. */
const ENGAGED_MS = 30 * 60_000;

export function isTeammateEngaged({ timeline, presence }: ChatState): boolean {
  const isRecent = (createdAt: string) => Date.now() - Date.parse(createdAt) < ENGAGED_MS;

  return (
    !presence?.closed &&
    timeline.messages.some((message) => isFromTeammate(message) && isRecent(message.createdAt))
  );
}
