/** Makes sure that the user finds out about replies that didn't go out. */
import type { PendingReply } from "@deskbell/core/live/state.ts";
import { cancelReminder, scheduleReminder } from "../device/notifications.ts";
import type { Attachment } from "./attachments.ts";
import type { Session } from "./session.ts";

const REMINDER_DELAY_MS = 60_000;

/** Returns the IDs of chats that have an unsent reply or attachment. */
export function unsentChats(
  outbox: readonly PendingReply[],
  files: ReadonlyMap<string, Attachment>,
): Set<string> {
  const uploads = [...files.values()].filter(({ stage }) => stage === "uploading" || stage === "failed");
  return new Set([...outbox.map(({ conversationId }) => conversationId), ...uploads.map(({ chat }) => chat)]);
}

/**
 * Schedules a reminder as soon as a reply is queued, because the app may be killed at any time, and cancels it once the
 * reply is sent. Returns an unsubscribe function.
 */
export function remindAboutUnsent({ engine, attachments }: Session): () => void {
  let reminded = new Set<string>();
  const update = () => {
    const unsent = unsentChats(engine.state.outbox, attachments.table.all());
    for (const chat of reminded) {
      if (!unsent.has(chat)) {
        cancelReminder(`unsent-${chat}`);
      }
    }

    for (const chat of unsent) {
      if (!reminded.has(chat)) {
        scheduleReminder(`unsent-${chat}`, Date.now() + REMINDER_DELAY_MS, {
          title: "Reply not sent",
          body: "Open Deskbell while you're online to send it.",
          data: { chat },
        });
      }
    }

    reminded = unsent;
  };

  const unsubscribes = [engine.subscribe(update), attachments.table.watch(update)];
  return () => {
    for (const unsubscribe of unsubscribes) {
      unsubscribe();
    }
  };
}
