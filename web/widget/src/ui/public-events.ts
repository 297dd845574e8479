/** Emits widget events to the host page. The extras chunk deduplicates them across pages. */
import type { ChatState } from "../chat/state.ts";
import type { EventName, Launcher } from "../contract.ts";

export function emit(launcher: Launcher, event: EventName, value?: unknown): void {
  if (launcher.listeners?.size) {
    launcher.extra?.(event, value);
  }
}

/** Call the result on every state change, since an open widget marks replies seen within a frame. */
export function createEventWatcher(launcher: Launcher): (state: ChatState) => void {
  const emitted = new Set<string>();
  const emitOnce = (event: EventName, id: string) => {
    if (!emitted.has(id)) {
      emit(launcher, event, id);
    }
    emitted.add(id);
  };

  return ({ identity, historyUpTo, timeline, seenByVisitor }) => {
    // History is empty only on the page that started the conversation.
    if (historyUpTo === 0 && identity?.conversationId) {
      emitOnce("started", identity.conversationId);
    }
    for (const { id, author, seq } of timeline.messages) {
      if (author === "agent" && seq > seenByVisitor) {
        emitOnce("answered", id);
      }
    }
  };
}
